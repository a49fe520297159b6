package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;

/** A settled volume without faults, for tests that bring their own. */
abstract class Scripted {
  VolumeWorld world;
  Sim sim;

  void start(int nodes, String settings) {
    start(1, nodes, settings);
  }

  void start(long seed, int nodes, String settings) {
    world = new VolumeWorld(seed, "run this test again", nodes, settings);
    sim = world.sim;
    world.awaitSettled();
  }

  @AfterEach
  void close() {
    world.close();
  }

  /** A page that begins with so many bytes of one value. */
  static byte[] image(int value, int length) {
    byte[] image = new byte[Volume.PAGE_BYTES];
    Arrays.fill(image, 0, length, (byte) value);
    return image;
  }

  /** Appends one transaction that sets the pages, and does not wait until it is durable. */
  Commit append(String node, byte[] image, long... pages) {
    List<Change> changes = LongStream.of(pages).mapToObj(at -> Change.replace(at, image)).toList();
    return await(world.on(node, volume -> volume.begin().thenApply(it -> it.commit(changes))));
  }

  /** Commits a change of each page's first byte, which a segment can only apply to the page. */
  long write(int value, long... pages) {
    List<Change> changes =
        LongStream.of(pages)
            .mapToObj(at -> Change.between(at, image(0, 0), image(value, 1)))
            .toList();
    Commit commit =
        await(
            world.on(awaitWriter(), volume -> volume.begin().thenApply(it -> it.commit(changes))));
    await(commit.durable());
    return commit.lsn();
  }

  /** The first byte of each page. */
  List<Integer> read(String node, long atLeast, long... pages) {
    try (Snapshot snapshot = snapshot(node, atLeast)) {
      return LongStream.of(pages).mapToObj(page -> read(node, snapshot, page)).toList();
    }
  }

  int read(String node, Snapshot snapshot, long page) {
    return await(world.on(node, volume -> snapshot.read(page)))[0];
  }

  Snapshot snapshot(String node, long atLeast) {
    return await(world.on(node, volume -> volume.snapshot(atLeast)));
  }

  <T> T await(CompletionStage<T> stage) {
    return sim.await(stage, VolumeWorld.LIMIT);
  }

  /** Why the stage fails; null if it does not. */
  Reason failure(CompletionStage<?> stage) {
    return await(
        stage.handle((ok, e) -> e == null ? null : ((VolumeException) e.getCause()).reason()));
  }

  String awaitWriter() {
    sim.runUntil(
        "a writer opens",
        () -> sim.node(world.writer()).isUp() && world.stateOf(world.writer()) == State.OPEN,
        VolumeWorld.LIMIT);
    return world.writer();
  }

  List<String> replicas() {
    return world.nodes.stream().filter(node -> !node.equals(world.writer())).toList();
  }

  void crash(List<String> nodes) {
    nodes.forEach(node -> sim.node(node).crash());
  }

  /** Collects what is sent from now on, and loses none of it. */
  List<VolumeWorld.Sent> watch(Class<?> content) {
    List<VolumeWorld.Sent> seen = new ArrayList<>();
    world.carries =
        world.carries.and(sent -> !content.isInstance(sent.content()) || seen.add(sent));
    return seen;
  }

  static List<RedoRecord> records(VolumeWorld.Sent sent) {
    return sent.content() instanceof Write write ? write.records() : List.of();
  }

  static List<SegmentStatus> segments(VolumeStatus status) {
    return status.groups().stream().flatMap(group -> group.segments().stream()).toList();
  }
}
