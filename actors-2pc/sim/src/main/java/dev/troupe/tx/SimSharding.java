package dev.troupe.tx;

import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Aborted;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.sim.Database;
import dev.troupe.tx.sim.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The entities of {@link TxWorld}, with the rule that each learns the decision on its vote. */
final class SimSharding extends SimRegions {
  private static final String TYPE = "cell";
  static final String OUTDATED = "n3";

  private record Vote(TxId id, String entity) {}

  private final Map<String, Entities<String, String>> entities = new HashMap<>();

  private final Set<Vote> voted = new HashSet<>();
  private final Set<Vote> decided = new HashSet<>();

  SimSharding(World world) {
    super(world);
  }

  /** A change with a sign adds to a balance; any other is appended. */
  private static String after(String state, String change) {
    if (!change.startsWith("+") && !change.startsWith("-")) {
      return state + change;
    }
    long balance = Database.balance(state) + Long.parseLong(change);
    if (balance < 0) {
      throw new IllegalStateException("not enough");
    }
    return Long.toString(balance);
  }

  /** One node hosts its entities with an earlier version, which cannot read half of the changes. */
  private String afterOn(String node, String state, String change) {
    if (node.equals(OUTDATED) && change.hashCode() % 2 == 0) {
      world.count("changes that an entity cannot read");
      throw new Payload.Unreadable("this version loses " + change, null);
    }
    return after(state, change);
  }

  void start(ActorContext<?> root, String node, TxSetup setup, Transactions client) {
    entities.put(
        node,
        new Entities<>(
            root.getSystem(), TYPE, id -> "", SimSharding::after, () -> client, Optional::empty));
    Entities<String, String> hosted =
        new Entities<>(
            root.getSystem(),
            TYPE,
            id -> "",
            (state, change) -> afterOn(node, state, change),
            () -> client,
            Optional::empty);
    startRegion(root, node, setup, type -> hosted);
  }

  Entities<String, String> on(String node) {
    return entities.get(node);
  }

  void see(TxMessage message) {
    if (message instanceof Yes yes && !yes.readOnly() && isEntity(yes.participant())) {
      voted.add(new Vote(yes.id(), yes.participant()));
    } else if (message instanceof Aborted aborted) {
      decided.add(new Vote(aborted.id(), aborted.participant()));
    } else if (message instanceof Ack ack
        && isEntity(ack.participant())
        && decided.add(new Vote(ack.id(), ack.participant()))) {
      world.count("commits at entities");
    }
  }

  private static boolean isEntity(String participant) {
    return participant.startsWith(TYPE + "/");
  }

  void awaitDecisions() {
    world.sim.runUntil(
        "an entity learns the decision, though nobody uses it",
        () -> decided.containsAll(voted),
        World.LIMIT);
  }
}
