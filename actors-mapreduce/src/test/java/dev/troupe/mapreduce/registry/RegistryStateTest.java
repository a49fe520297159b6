package dev.troupe.mapreduce.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.protocol.RegistrySnapshot;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.NetKryo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the fingerprint by which the registry tells a repeat from another job. */
class RegistryStateTest {

  private static final int HISTORY = 2;
  private static final JobSpec SPEC =
      new JobSpec(
          "count",
          "Words",
          "Sum",
          Optional.empty(),
          Optional.empty(),
          InputKind.TEXT,
          OutputKind.TEXT,
          List.of("/in"),
          "/out",
          1,
          0,
          Map.of("a", "1", "b", "2"),
          Optional.empty(),
          4,
          Duration.ofMinutes(1),
          Duration.ofHours(1),
          256,
          false);

  private static RegistryState afterJob(RegistryState state, String job, long fingerprint) {
    JobAccepted accepted =
        new JobAccepted(job, SPEC, List.of(), 1, 3, AcceptedJobs.pack(List.of()), fingerprint);
    JobStatus end = JobStatuses.of(new RegisteredJob(accepted, 0, false), JobPhase.DONE, 2);
    return state.apply(accepted).apply(new JobEnded(job, end));
  }

  @Test
  void aSnapshotHasTheFingerprintsOfTheRememberedJobsAlone() {
    RegistryState state = new RegistryState(HISTORY);
    for (String job : List.of("a", "b", "c")) {
      state = afterJob(state, job, JobFingerprint.of(SPEC));
    }
    KryoCodec codec = KryoCodec.of(new MapReduceKryo(), new NetKryo());
    RegistrySnapshot saved = (RegistrySnapshot) codec.fromBytes(codec.toBytes(state.toSnapshot()));
    assertThat(saved.fingerprints()).containsOnlyKeys("b", "c");

    RegistryState restored = RegistryState.of(saved, HISTORY);
    assertThat(restored.isRepeat("b", SPEC)).isTrue();
    assertThat(restored.isRepeat("b", SPEC.withInputs(List.of("/other")))).isFalse();
  }

  @Test
  void aJobOfAnOlderReleaseIsKnownByItsNameAndOutput() {
    RegistryState state = afterJob(new RegistryState(HISTORY), "ended", JobFingerprint.UNKNOWN);
    state = state.apply(new JobAccepted("waits", SPEC, List.of(), 1, 0, null, 0));
    for (String job : List.of("ended", "waits")) {
      assertThat(state.isRepeat(job, SPEC)).isTrue();
      assertThat(state.isRepeat(job, SPEC.withOutputFolder("/other"))).isFalse();
    }
  }

  @Test
  void aFingerprintDependsNeitherOnTheReleaseNorOnTheOrderOfParameters() {
    TreeMap<String, String> sorted = new TreeMap<>(SPEC.parameters());
    assertThat(JobFingerprint.of(SPEC.withParameters(sorted)))
        .isEqualTo(JobFingerprint.of(SPEC.withParameters(sorted.descendingMap())))
        .isEqualTo(0xa4beef4e271795c7L);
  }

  @Test
  void aJobOfFormat2IsRestartedOnceWithItsSplitsHoweverOftenItIsRead() {
    List<Split> splits = List.of(new Split("/in", 0, 5, 9), new Split("/in", 5, 9, 9));
    JobSpec packed = SPEC.withParameters(Map.of("a", "1", "output.compression", "gzip"));
    JobAccepted stored = new JobAccepted("job", packed, splits, 1, 0, null, 0);
    RegistryState state = new RegistryState(HISTORY).apply(stored);
    JobAccepted read = state.jobs().get("job").accepted();

    assertThat(read.spec().parameters()).containsOnlyKeys("a", "job.restarted");
    assertThat(read.packed()).isEqualTo(AcceptedJobs.pack(splits));
    for (JobAccepted saved : List.of(stored, read)) {
      var jobs = List.of(new RegisteredJob(saved, 0, false));
      var snapshot = new RegistrySnapshot(jobs, List.of(), Map.of(), List.of(), Map.of(), Map.of());
      assertThat(RegistryState.of(snapshot, HISTORY).jobs().get("job").accepted())
          .usingRecursiveComparison()
          .isEqualTo(read);
    }
  }

  @Test
  void aStoredMapOnlyJobHasNoReduceTask() {
    JobSpec stored =
        new JobSpec(
            "copy",
            "Lines",
            "(map-only)",
            Optional.empty(),
            Optional.empty(),
            InputKind.TEXT,
            OutputKind.TEXT,
            List.of("/in"),
            "/out",
            1,
            0,
            Map.of(),
            Optional.empty(),
            4,
            Duration.ofMinutes(1),
            Duration.ofHours(1),
            256,
            false);
    byte[] splits = AcceptedJobs.pack(List.of());
    RegistryState state =
        new RegistryState(HISTORY)
            .apply(new JobAccepted("job", stored, List.of(), 1, 4, splits, 0));

    JobSpec read = state.jobs().get("job").accepted().spec();
    assertThat(read.isMapOnly()).isTrue();
    assertThat(read.parameters()).isEmpty();
  }

  private static String id(String user, int number) {
    return "%s__job-%016x".formatted(user, number);
  }

  @Test
  void eachUserHasAHistoryOfHerOwn() {
    RegistryState state = afterJob(new RegistryState(HISTORY), id("bob", 1), 1);
    state = afterJob(afterJob(state, "of-admin", 1), id("bob", 2), 1);
    for (int job = 1; job <= 50; job++) {
      state = afterJob(state, id("ann", job), 1);
    }
    assertThat(RegistryState.of(state.toSnapshot(), HISTORY).ended())
        .containsExactlyElementsOf(state.ended())
        .map(JobStatus::job)
        .containsExactly(id("bob", 1), "of-admin", id("bob", 2), id("ann", 49), id("ann", 50));

    for (int user = 0; user < 7; user++) {
      state = afterJob(state, id("user" + user, 1), 1);
    }
    assertThat(state.ended())
        .map(JobStatus::job)
        .hasSize(5 * HISTORY)
        .startsWith("of-admin", id("bob", 2), id("ann", 50));
  }
}
