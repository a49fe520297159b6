package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/** Removes the versions of some ranges that no reader can see any more, from all members. */
final class Sweep {
  private final Epoch epoch;
  private final Members members;
  private final Deque<KeyRange> ranges;

  Sweep(Epoch epoch, Members members, Collection<KeyRange> ranges) {
    this.epoch = epoch;
    this.members = members;
    this.ranges = new ArrayDeque<>(ranges);
  }

  boolean isDone() {
    return ranges.isEmpty();
  }

  void step(Runnable then) {
    epoch.read(
        this::findGarbage,
        garbage ->
            members.ask(
                garbage.isEmpty() ? List.of() : members.all,
                new Apply(garbage),
                answers -> then.run()));
  }

  void finish(Runnable then) {
    if (isDone()) {
      then.run();
    } else {
      step(() -> finish(then));
    }
  }

  /** A page with garbage is read again later, as a block loses one version at a time. */
  private List<Version> findGarbage(Replica replica) throws IOException {
    List<Version> garbage = new ArrayList<>();
    for (int left = ranges.size(), seen = 0; left > 0 && seen < Blocks.BATCH_BLOCKS; left--) {
      KeyRange range = ranges.remove();
      Replica.Page page = replica.page(range);
      seen += page.blocks().size();
      if (garbage.addAll(
          page.blocks().stream()
              .flatMap(versions -> VersionRules.sweep(versions, epoch.map.snapshots()).stream())
              .toList())) {
        ranges.add(range);
      } else if (!page.rest().isEmpty()) {
        ranges.add(page.rest());
      }
    }
    return garbage;
  }
}
