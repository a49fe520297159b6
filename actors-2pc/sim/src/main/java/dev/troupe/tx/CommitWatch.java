package dev.troupe.tx;

import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.sim.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The rules of atomic commit, judged at each message that is sent. */
final class CommitWatch {
  private static final class Known {
    final Set<String> asked = new TreeSet<>();
    final Set<String> voted = new TreeSet<>();
    final Set<String> writers = new TreeSet<>();
    final Set<String> acknowledged = new TreeSet<>();
    boolean committed;
    boolean aborted;
  }

  private final World world;
  private final Predicate<Site> hasOneIncarnation;
  private final Map<TxId, Known> all = new HashMap<>();

  /**
   * @param hasOneIncarnation whether a site is a table that never runs twice at a time
   */
  CommitWatch(World world, Predicate<Site> hasOneIncarnation) {
    this.hasOneIncarnation = hasOneIncarnation;
    this.world = world;
  }

  void see(TxMessage message) {
    if (message instanceof Decide decide) {
      decide.branches().forEach(branch -> of(decide.id()).asked.add(branch.site().id()));
    } else if (message instanceof Yes yes) {
      of(yes.id()).voted.add(yes.participant());
      if (!yes.readOnly()) {
        of(yes.id()).writers.add(yes.participant());
      }
    } else if (message instanceof Ack ack) {
      of(ack.id()).acknowledged.add(ack.participant());
    } else if (message instanceof Commit commit) {
      onCommit(commit, of(commit.id()));
    } else if (message instanceof Abort abort) {
      Known known = of(abort.id());
      known.aborted |= !known.committed;
      world.require(
          !known.committed || known.acknowledged.containsAll(known.writers),
          "a commit is remembered until the last Ack",
          abort);
    } else if (message instanceof Inquire ask) {
      world.count("inquiries");
      world.require(
          !hasOneIncarnation.test(ask.participant())
              || !of(ask.id()).acknowledged.contains(ask.participant().id()),
          "a table has journaled what it has acknowledged",
          ask);
    }
  }

  private void onCommit(Commit commit, Known known) {
    world.require(known.voted.containsAll(known.asked), "a commit has every Yes", commit);
    world.require(!known.aborted, "no commit follows an abort", commit);
    if (!known.committed) {
      world.count("two-phase commits");
    }
    known.committed = true;
  }

  private Known of(TxId id) {
    return all.computeIfAbsent(id, any -> new Known());
  }
}
