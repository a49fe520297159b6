package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A submission under a known id is the same job, or it is refused. */
class SameIdTest {

  private static final JobSpec SPEC = OneOwner.spec("/text", "/out");

  @TempDir Path disks;

  @Test
  void anotherJobIsRefusedWhileTheFirstRunsAfterItsEndAndAfterARestart() {
    try (OneOwner jobs = new OneOwner(disks, "SameIdTest")) {
      jobs.putText("/text", 100);
      jobs.putText("/other", 100);
      jobs.world.delay(attempt -> Duration.ofSeconds(1));
      jobs.ask(client -> client.submit("job", SPEC));
      assertThat(onlyARepeatIsAnswered(jobs).phase().isLast()).isFalse();

      JobStatus end = jobs.awaitEnd("job", Duration.ofMinutes(1));
      assertThat(end.phase()).isEqualTo(JobPhase.DONE);
      assertThat(onlyARepeatIsAnswered(jobs)).isEqualTo(end);

      jobs.world.restartWith("n1", "");
      assertThat(onlyARepeatIsAnswered(jobs)).isEqualTo(end);
    }
  }

  private static JobStatus onlyARepeatIsAnswered(OneOwner jobs) {
    for (JobSpec other :
        List.of(
            SPEC.withOutputFolder("/elsewhere"),
            SPEC.withInputs(List.of("/other")),
            SPEC.withParameters(Map.of("day", "2")))) {
      assertThatThrownBy(() -> jobs.ask(client -> client.submit("job", other)))
          .hasMessageContaining("another job has the id job");
    }
    return jobs.ask(client -> client.submit("job", SPEC));
  }
}
