package dev.troupe.aurora.volume;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.engine.ShadowCommit;
import dev.troupe.aurora.engine.Superblock;
import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.Transaction;
import dev.troupe.testkit.sim.Sim;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs the engine's large commits on a small file behind the lists. Each block holds the number of
 * the commit that wrote it, and every commit writes block 0, which so names the whole content.
 */
final class ShadowCommits {
  private static final long FIRST_PAGE = 100;
  private static final int MAX_BLOCKS = 5;

  private final VolumeWorld world;
  private final RandomGenerator random;

  /** The file after each commit that was begun. */
  private final List<List<Long>> contents = new ArrayList<>();

  ShadowCommits(VolumeWorld world) {
    this.world = world;
    this.random = world.sim.random();
    contents.add(List.of());
  }

  /** Each commit first checks the file. Faults and the lists' commits interrupt many. */
  CompletableFuture<Void> commit(String node, boolean mayAbandon) {
    return world
        .on(
            node,
            volume ->
                volume
                    .begin()
                    .thenCompose(this::plan)
                    .thenCompose(plan -> proceed(volume, plan, mayAbandon)))
        .whenComplete(
            (done, failure) -> {
              if (failure != null && !Sim.isUnwinding()) {
                world.count("large commits that were interrupted");
                world.invariants.require(
                    failure.getCause() instanceof VolumeException,
                    "a call fails only with a reason",
                    failure);
              }
            });
  }

  private CompletionStage<ShadowCommit> plan(Transaction transaction) {
    Snapshot file = new Shifted(transaction);
    return file.read(Superblock.PAGE)
        .thenApply(Superblock::of)
        .thenCompose(
            stored ->
                read(file, stored)
                    .thenCompose(before -> ShadowCommit.begin(file, stored, writesOn(before), 2)))
        .whenComplete((plan, failure) -> file.close());
  }

  private CompletionStage<List<Long>> read(Snapshot file, Superblock stored) {
    CompletionStage<byte[]> map = file.read(stored.sideMap(0));
    List<CompletableFuture<byte[]>> blocks =
        LongStream.range(0, stored.size() / PAGE_BYTES)
            .mapToObj(
                block ->
                    map.thenCompose(bits -> file.read(stored.locate(block, page -> bits)))
                        .toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(blocks.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> checked(blocks.stream().map(CompletableFuture::join)));
  }

  private List<Long> checked(Stream<byte[]> blocks) {
    List<Long> found = blocks.map(it -> ByteBuffer.wrap(it).getLong()).toList();
    boolean whole = found.isEmpty() || found.equals(contents.get(found.get(0).intValue()));
    world.invariants.require(whole, "a large commit is whole or absent", found);
    return found;
  }

  private ShadowCommit.Writes writesOn(List<Long> before) {
    long number = contents.size();
    int size = 1 + random.nextInt(MAX_BLOCKS);
    BitSet written = new BitSet();
    List<Long> after = new ArrayList<>();
    for (int block = 0; block < size; block++) {
      written.set(block, block == 0 || block >= before.size() || random.nextBoolean());
      after.add(written.get(block) ? number : before.get(block));
    }
    contents.add(after);
    byte[] image = ByteBuffer.allocate(PAGE_BYTES).putLong(number).array();
    return new ShadowCommit.Writes(written, block -> image, (long) size * PAGE_BYTES);
  }

  private CompletionStage<Void> proceed(Volume volume, ShadowCommit plan, boolean mayAbandon) {
    if (mayAbandon && plan.needsSpace() && random.nextInt(20) == 0) {
      plan.abandon();
    }
    return volume
        .begin()
        .thenApply(it -> plan.step(new Shifted(it)))
        .thenCompose(
            step -> {
              if (plan.isDone()) {
                world.count(
                    "large commits that " + (plan.switched().isPresent() ? "ended" : "gave up"));
                return step.durable().thenRun(() -> world.invariants.onReadPoint(step.lsn()));
              }
              return random.nextInt(3) > 0
                  ? proceed(volume, plan, mayAbandon)
                  : step.durable().thenCompose(durable -> proceed(volume, plan, mayAbandon));
            });
  }

  /** After a commit without faults the log has its content, and no block has two pages. */
  void judge() {
    LongFunction<byte[]> pages = page -> world.invariants.page(FIRST_PAGE + page, Long.MAX_VALUE);
    Superblock stored = Superblock.of(pages.apply(Superblock.PAGE));
    List<Long> found =
        checked(
            LongStream.range(0, stored.size() / PAGE_BYTES)
                .mapToObj(block -> pages.apply(stored.locate(block, pages))));
    long used =
        LongStream.range(0, 2 * MAX_BLOCKS)
            .mapToObj(i -> pages.apply(stored.page(i / 2, i % 2 == 1)))
            .filter(image -> !Arrays.equals(image, Change.ZEROS))
            .count();
    if (!found.equals(contents.get(contents.size() - 1)) || used != found.size()) {
      throw world.sim.failure("a large commit leaves just its own pages", found + " in " + used);
    }
  }

  /** Keeps the file's pages apart from the lists. */
  private record Shifted(Transaction volume) implements Transaction {
    @Override
    public long lsn() {
      return volume.lsn();
    }

    @Override
    public CompletionStage<byte[]> read(long page) {
      return volume.read(FIRST_PAGE + page);
    }

    @Override
    public Commit commit(List<Change> changes) {
      return volume.commit(
          changes.stream()
              .map(it -> new Change(FIRST_PAGE + it.page(), it.whole(), it.runs()))
              .toList());
    }

    @Override
    public void close() {
      volume.close();
    }
  }
}
