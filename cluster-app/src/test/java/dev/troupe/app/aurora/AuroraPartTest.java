package dev.troupe.app.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.ServiceStatus;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.aurora.volume.VolumeStatus.WriterState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuroraPartTest {
  @Test
  void aWriterWithoutAQuorumDegradesAndHidesNoOtherProblem() {
    assertThat(damage(WriterState.OPEN, Optional.empty())).isEmpty();
    assertThat(damage(WriterState.READ_ONLY, Optional.empty()))
        .contains("no write quorum", "start the nodes");
    assertThat(damage(WriterState.READ_ONLY, Optional.of("a group is lost")))
        .contains("a group is lost", "no write quorum");
  }

  private static String damage(WriterState writer, Optional<String> problem) {
    ServiceStatus status = ServiceStatus.ready();
    AuroraPart.noteDamage(
        new VolumeStatus(1, "n1", writer, 0, 0, List.of(), List.of(), List.of(), false, problem),
        status);
    return status.details().path("damage").asText();
  }
}
