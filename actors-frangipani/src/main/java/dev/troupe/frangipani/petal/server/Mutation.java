package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.petal.Snapshots;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Turns a client's write into new versions of blocks, and has all replicas of the partition apply
 * them: first the truncations, then the data. Then it removes the versions that no snapshot needs.
 */
final class Mutation {
  private final Epoch epoch;
  private final Members members;
  private final Write write;
  private final Runnable whenDurable;
  private final Sweep sweep;
  private final long generation;
  private final SplittableRandom stamps;
  private final Deque<Cut> shortened = new ArrayDeque<>();
  private final Deque<KeyRange> decommitted = new ArrayDeque<>();

  Mutation(Epoch epoch, int partition, Members members, Write write, Runnable whenDurable) {
    this.epoch = epoch;
    this.members = members;
    this.write = write;
    this.whenDurable = whenDurable;
    generation = epoch.map.snapshots().generation();
    stamps = new SplittableRandom(epoch.world.random().nextLong());
    for (Cut cut : write.cuts()) {
      if (cut.keep() > 0 && epoch.map.partitionOf(cut.block()) == partition) {
        shortened.add(cut);
      }
      long from = cut.keep() > 0 ? cut.block() + 1 : cut.block();
      Blocks.stripes(from, cut.end())
          .filter(stripe -> epoch.map.partitionOfStripe(stripe) == partition)
          .forEach(stripe -> decommitted.add(KeyRange.blocks(stripe, from, cut.end())));
    }
    sweep =
        new Sweep(
            epoch, members, generation == Snapshots.NONE.generation() ? List.of() : touched());
  }

  /** A new version may hide an older one whose snapshot is long deleted. */
  private List<KeyRange> touched() {
    return Stream.concat(
            decommitted.stream(),
            Stream.concat(shortened.stream().map(Cut::block), write.puts().stream().map(Put::block))
                .map(KeyRange::block))
        .toList();
  }

  void proceed() {
    if (!shortened.isEmpty()) {
      shorten(shortened.remove());
    } else if (!decommitted.isEmpty()) {
      epoch.read(this::decommit, changes -> members.apply(changes, this::proceed));
    } else if (write.puts().isEmpty()) {
      sweep.finish(whenDurable);
    } else {
      members.apply(
          write.puts().stream()
              .map(put -> version(put.block(), put.bytes().length, put.bytes()))
              .toList(),
          write.bundle(),
          () -> sweep.finish(whenDurable));
    }
  }

  private void shorten(Cut cut) {
    members.load(
        replica -> replica.read(List.of(cut.block()), generation),
        found -> {
          Version old = found.get(0);
          byte[] kept = old.bytes() == null ? null : Arrays.copyOf(old.bytes(), cut.keep());
          members.apply(
              old.length() > cut.keep()
                  ? List.of(version(cut.block(), cut.keep(), kept))
                  : List.of(),
              this::proceed);
        });
  }

  private List<Version> decommit(Replica replica) throws IOException {
    List<Version> changes = new ArrayList<>();
    while (!decommitted.isEmpty() && changes.size() < Blocks.BATCH_BLOCKS) {
      Replica.Page page = replica.page(decommitted.remove());
      page.blocks()
          .forEach(
              versions ->
                  VersionRules.decommit(versions, generation, stamp()).ifPresent(changes::add));
      if (!page.rest().isEmpty()) {
        decommitted.addFirst(page.rest());
      }
    }
    return changes;
  }

  private Version version(long block, int length, byte[] bytes) {
    return new Version(BlockKey.of(block, generation), stamp(), length, bytes);
  }

  private long stamp() {
    return stamps.nextLong(1, Long.MAX_VALUE);
  }
}
