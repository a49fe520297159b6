package dev.troupe.tx.coordinator;

import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Claim;
import dev.troupe.tx.protocol.TxMessage.NameHeld;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The coordinator's list of the processes that hold the names of applications. */
public final class NameLeases {
  /** No setting, since the nodes and all applications have to agree on it. */
  public static final Duration LEASE = Duration.ofSeconds(4);

  private record Holder(long incarnation, long heardAt) {}

  private final TxSetup setup;
  private final Map<String, Holder> holders = new HashMap<>();

  /** Leases are in no journal, so a new coordinator first lets their holders speak. */
  private final long unknownUntil;

  NameLeases(TxSetup setup, boolean hadPredecessor) {
    this.setup = setup;
    this.unknownUntil = setup.after(hadPredecessor ? LEASE : Duration.ZERO);
  }

  /** Empty while nobody can tell. */
  Optional<Answer> answer(Claim claim, Answer granted) {
    Holder holder = holders.get(claim.name());
    if (holder != null && holder.incarnation() != claim.incarnation()) {
      return Optional.of(new NameHeld(setup.now() - holder.heardAt()));
    } else if (claim.ends()) {
      holders.remove(claim.name());
      return Optional.empty();
    } else if (holder == null && !claim.renews() && !setup.isOver(unknownUntil)) {
      return Optional.empty();
    }
    holders.put(claim.name(), new Holder(claim.incarnation(), setup.now()));
    return Optional.of(granted);
  }

  void expire() {
    holders.values().removeIf(holder -> setup.hasPassed(LEASE, holder.heardAt()));
  }
}
