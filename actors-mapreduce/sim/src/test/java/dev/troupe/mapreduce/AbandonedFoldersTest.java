package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.testkit.sim.SimNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry deletes what killed commands have left, and nothing of living ones. */
class AbandonedFoldersTest {

  /** Messages are rare, so that hours pass quickly. */
  private static final String SETTINGS =
      """
      troupe.mapreduce {
        slots = 2
        abandoned-after = 30 m
        jobs-at-once = 1
        heartbeat-interval = 15 s
        worker-timeout = 60 s
        check-interval = 15 s
        stall-timeout = 1 d
        slow-least = 1 d
        client { repeat-after = 10 s, timeout = 2 m }
      }
      """;

  private static final String JAR = JobPaths.folder("job") + "/job.jar";
  private static final String CHAIN = JobPaths.folder("_temporary-chain");

  @TempDir Path disks;

  private OneOwner jobs;
  private FileStore store;
  private SimNode registry;

  @BeforeEach
  void start() {
    jobs = new OneOwner(disks, "AbandonedFoldersTest", SETTINGS);
    store = jobs.world.store;
    registry = jobs.world.sim.node("n1");
    store.put(JAR, new byte[1]);
  }

  @AfterEach
  void stop() {
    jobs.close();
  }

  private void pass(int minutes) {
    jobs.world.sim.runFor(Duration.ofMinutes(minutes));
  }

  @Test
  void theFolderOfAJobThatIsNeverSubmittedGoes() {
    pass(29);
    assertThat(jobs.paths()).containsExactly(JAR);
    pass(3);
    assertThat(jobs.paths()).isEmpty();
  }

  @Test
  void skippedRecordsStayWhileTheirJobIsRemembered() {
    store.put("/text", new byte[] {'a'});
    jobs.ask(client -> client.submit("known", OneOwner.spec("/text", "/out")));
    jobs.awaitEnd("known", Duration.ofMinutes(5));
    String known = JobPaths.skipped("known") + "/map-00000.json";
    store.put(known, new byte[1]);
    store.put(JobPaths.skipped("forgotten") + "/map-00000.json", new byte[1]);
    pass(35);
    assertThat(store.below(JobPaths.ROOT)).containsOnlyKeys(known);
  }

  @Test
  void aRefusedIdThatIsAPathDeletesNothingOfAnotherJob() {
    pass(1);
    JobSpec spec = OneOwner.spec("/text", "/out");
    assertThatThrownBy(() -> jobs.ask(client -> client.submit("job/job.jar", spec)))
        .hasMessageContaining("a job's id has");
    pass(1);
    assertThat(jobs.paths()).containsExactly(JAR);
  }

  @Test
  void itGoesThoughNoRegistryLivesThatLong() {
    for (int incarnation = 0; incarnation < 3; incarnation++) {
      registry.crash();
      registry.restart();
      pass(15);
    }
    assertThat(jobs.paths()).isEmpty();
  }

  @Test
  void itGoesThoughItIsDatedAhead() {
    registry.clock().jumpWall(Duration.ofDays(-365));
    pass(35);
    assertThat(jobs.paths()).isEmpty();
  }

  @Test
  void aFolderWhoseLeaseIsRenewedStaysWhateverTheClockSays() {
    registry.clock().jumpWall(Duration.ofDays(365));
    for (int renewal = 0; renewal < 10; renewal++) {
      pass(5);
      store.put(JobPaths.folder("job") + "/lease", new byte[0]);
    }
    assertThat(jobs.paths()).contains(JAR);
  }

  @Test
  void aClientHasTimeToRenewAfterTheRegistryWasDown() {
    registry.crash();
    pass(40);
    registry.restart();
    pass(9);
    assertThat(jobs.paths()).containsExactly(JAR);
  }

  @Test
  void andAfterTheFileSystemWasDown() {
    pass(5);
    jobs.world.trouble.begin(Duration.ofMillis(10), 1);
    pass(40);
    jobs.world.trouble.heal();
    pass(9);
    assertThat(jobs.paths()).containsExactly(JAR);
  }

  @Test
  void aWaitingJobKeepsItsFolderAndAStepThatOfItsKilledChain() {
    jobs.putText(CHAIN + "/step-1/part", 100);
    jobs.putText("/text", 100);
    jobs.world.delay(attempt -> Duration.ofHours(2));
    pass(1);
    JobSpec step = OneOwner.spec(CHAIN + "/step-1", CHAIN + "/step-2");
    jobs.ask(client -> client.submit("first", OneOwner.spec("/text", "/first")));
    jobs.ask(client -> client.submit("step", step));
    jobs.ask(client -> client.submit("job", OneOwner.spec("/text", "/out")));

    pass(35);
    assertThat(jobs.ask(client -> client.status("job")).phase()).isEqualTo(JobPhase.WAITING);
    assertThat(jobs.paths()).contains(JAR, CHAIN + "/step-1/part");

    jobs.world.delay(attempt -> Duration.ZERO);
    jobs.ask(client -> client.kill("first"));
    pass(40);
    assertThat(jobs.ask(client -> client.status("step")).phase()).isEqualTo(JobPhase.DONE);
    assertThat(store.exists(JobPaths.ROOT)).isFalse();
  }
}
