package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Workers on one file system link to each other's map output, and all others fetch it. */
@Tag("slow")
class LinkedOutputTest {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Path OTHER_FILE_SYSTEM = Path.of("/dev/shm");

  private static final String OFFERED = "outputs offered for links";

  private record Outcome(List<String> parts, long shuffled) {}

  /** Of a run in which all links can be made. */
  private static Outcome linked;

  @TempDir Path disks;

  @BeforeAll
  static void runWithLinks(@TempDir Path own) {
    linked = run(own, MapReduceWorld.ONE_MACHINE, world -> {});
  }

  @Test
  void onlyEachNodesFirstBatchCarriesBytes() {
    Outcome fetched = run(MapReduceWorld.SHORT_TIMES);

    assertThat(linked.parts()).hasSize(3).isEqualTo(fetched.parts());
    long firstBatches = 3 * 2 * 1_024;
    assertThat(linked.shuffled()).isLessThanOrEqualTo(firstBatches);
    assertThat(fetched.shuffled()).isGreaterThan(5 * firstBatches);
  }

  @Test
  @EnabledIf("hasOtherFileSystem")
  void outputOnAnotherFileSystemIsFetched() throws IOException {
    Path elsewhere = Files.createTempDirectory(OTHER_FILE_SYSTEM, "troupe-test-");
    try {
      Files.createSymbolicLink(Files.createDirectories(disks).resolve("n2"), elsewhere);
      Outcome mixed = run(MapReduceWorld.ONE_MACHINE);

      assertThat(mixed.parts()).isEqualTo(linked.parts());
      assertThat(mixed.shuffled()).isGreaterThan(3 * linked.shuffled());
    } finally {
      MapReduceWorld.delete(elsewhere);
    }
  }

  @Test
  void whenALaterLinkFailsTheRestIsFetched() {
    Outcome blocked =
        run(disks, MapReduceWorld.ONE_MACHINE, LinkedOutputTest::takeNamesOfLaterLinks);

    assertThat(blocked.parts()).isEqualTo(linked.parts());
    assertThat(blocked.shuffled()).isGreaterThan(3 * linked.shuffled());
  }

  @Test
  void aNodeThatStartsAgainWithoutLinksHasTheRestOfItsOutputFetched() {
    Outcome changed =
        run(
            disks,
            MapReduceWorld.ONE_MACHINE,
            world -> {
              awaitLinks(world);
              world.restartWith("n2", "troupe.mapreduce.shuffle.local-reads = off");
            });

    assertThat(changed.parts()).isEqualTo(linked.parts());
    assertThat(changed.shuffled()).isGreaterThan(3 * linked.shuffled());
  }

  private static void awaitLinks(MapReduceWorld world) {
    world.sim.runUntil(() -> world.watch.exercised().byName().get(OFFERED) > 10, LIMIT);
  }

  private static void takeNamesOfLaterLinks(MapReduceWorld world) {
    awaitLinks(world);
    for (String worker : world.workers()) {
      for (Path attempt : MapReduceWorld.inside(world.disk(worker).resolve("job/attempts"))) {
        for (int map = 0; map < 100; map++) {
          var unusedIfLinked = attempt.resolve("output-" + map + "-0").toFile().mkdir();
        }
      }
    }
  }

  static boolean hasOtherFileSystem() throws IOException {
    Path own = Path.of(System.getProperty("java.io.tmpdir"));
    return Files.isWritable(OTHER_FILE_SYSTEM)
        && !Files.getFileStore(OTHER_FILE_SYSTEM).equals(Files.getFileStore(own));
  }

  private Outcome run(String settings) {
    return run(disks, settings, world -> {});
  }

  private static Outcome run(Path disks, String settings, Consumer<MapReduceWorld> meanwhile) {
    try (OneOwner jobs = new OneOwner(disks, "LinkedOutputTest", settings)) {
      jobs.world.withDurations(random -> Duration.ofMillis(100));
      jobs.world.sim.runFor(Duration.ofSeconds(1));
      jobs.putText("/text", 10_000);
      JobSpec spec = OneOwner.spec("/text", "/out");
      jobs.ask(client -> client.submit("job", spec));
      meanwhile.accept(jobs.world);

      JobStatus end = jobs.awaitEnd("job", LIMIT);
      assertThat(end.error()).isEmpty();
      assertThat(end.failures()).isZero();
      assertThat(jobs.world.watch.exercised().byName().get("finished map tasks run again"))
          .isZero();
      List<String> parts =
          jobs.world.store.below("/out").values().stream()
              .map(bytes -> new String(bytes, UTF_8))
              .toList();
      return new Outcome(parts, jobs.world.watch.shuffled());
    }
  }
}
