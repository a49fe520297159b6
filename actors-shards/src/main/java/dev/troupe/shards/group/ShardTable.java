package dev.troupe.shards.group;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.shards.Placement;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.Placement.Transfer;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Delete;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Expect;
import dev.troupe.shards.protocol.ShardMessage.Freeze;
import dev.troupe.shards.protocol.ShardMessage.Install;
import dev.troupe.shards.protocol.ShardMessage.InstallElements;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.OfTransfer;
import dev.troupe.shards.protocol.ShardMessage.Passed;
import dev.troupe.shards.protocol.ShardMessage.ReadElements;
import dev.troupe.shards.protocol.ShardMessage.ReadPage;
import dev.troupe.shards.protocol.ShardMessage.WrongGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one group does with each shard (lab 4B). Each step bears the number of its configuration, so
 * a late or repeated one has no effect.
 *
 * <pre>
 * ABSENT -Expect-&gt; RECEIVING -Activate-&gt; SERVING -Freeze-&gt; DRAINING -&gt; FROZEN -Delete-&gt; ABSENT
 * </pre>
 */
public final class ShardTable {
  public enum Phase {
    ABSENT,
    RECEIVING,
    SERVING,
    /** Only the transactions that are queued already go on. */
    DRAINING,
    FROZEN
  }

  /** {@code place} is the latest that this group has heard of. */
  public record Holding(Phase phase, Place place) implements KryoMessage {}

  private final List<Holding> holdings;
  private final GroupRows rows;
  private final LockQueue locks;

  ShardTable(List<Holding> holdings, GroupRows rows, LockQueue locks) {
    this.holdings = new ArrayList<>(holdings);
    this.rows = rows;
    this.locks = locks;
  }

  static List<Holding> first(String group) {
    Phase phase = group.equals(Shards.FIRST_GROUP) ? Phase.SERVING : Phase.ABSENT;
    return Placement.FIRST.places().stream().map(place -> new Holding(phase, place)).toList();
  }

  List<Holding> holdings() {
    return List.copyOf(holdings);
  }

  /** Empty if the group serves all these shards. */
  Optional<ShardMessage> refusal(long shards) {
    for (int shard : Shards.each(shards)) {
      if (holdings.get(shard).phase() != Phase.SERVING) {
        return Optional.of(new WrongGroup(shard, holdings.get(shard).place()));
      }
    }
    return Optional.empty();
  }

  /** The shards of which the group has all keys. */
  long whole() {
    long whole = 0;
    for (int shard = 0; shard < Shards.COUNT; shard++) {
      Phase phase = holdings.get(shard).phase();
      whole |= phase == Phase.ABSENT || phase == Phase.RECEIVING ? 0 : Shards.bit(shard);
    }
    return whole;
  }

  ShardMessage step(OfTransfer step) {
    Transfer transfer = step.transfer();
    if (step instanceof Expect) {
      begin(transfer, Phase.RECEIVING);
      return isIn(Phase.RECEIVING, transfer) ? new Done() : new Passed();
    } else if (step instanceof Freeze) {
      return freeze(transfer);
    } else if (step instanceof ReadPage read && isIn(Phase.FROZEN, transfer)) {
      return TransferRows.page(rows, transfer.shard(), read.sessions(), read.cursor());
    } else if (step instanceof Install install && isIn(Phase.RECEIVING, transfer)) {
      TransferRows.install(rows, install.page());
      return new Done();
    } else if (step instanceof ReadElements read && isIn(Phase.FROZEN, transfer)) {
      return TransferRows.elements(rows, read.key(), read.from());
    } else if (step instanceof InstallElements install && isIn(Phase.RECEIVING, transfer)) {
      return TransferRows.install(rows, install.elements());
    } else if (step instanceof Activate && isIn(Phase.RECEIVING, transfer)) {
      rows.touchAbsentKeys();
      return enter(Phase.SERVING, transfer);
    } else if (step instanceof Delete && isIn(Phase.FROZEN, transfer)) {
      rows.delete(transfer.shard());
      return enter(Phase.ABSENT, transfer);
    }
    return new Passed();
  }

  private ShardMessage freeze(Transfer transfer) {
    begin(transfer, Phase.DRAINING);
    if (isIn(Phase.DRAINING, transfer)) {
      return locks.touches(transfer.shard()) ? new Locked() : enter(Phase.FROZEN, transfer);
    }
    return isIn(Phase.FROZEN, transfer) ? new Done() : new Passed();
  }

  private void begin(Transfer transfer, Phase phase) {
    if (holdings.get(transfer.shard()).place().number() < transfer.number()) {
      enter(phase, transfer);
    }
  }

  private boolean isIn(Phase phase, Transfer transfer) {
    Holding holding = holdings.get(transfer.shard());
    return holding.phase() == phase && holding.place().number() == transfer.number();
  }

  private Done enter(Phase phase, Transfer transfer) {
    holdings.set(transfer.shard(), new Holding(phase, new Place(transfer.to(), transfer.number())));
    return new Done();
  }
}
