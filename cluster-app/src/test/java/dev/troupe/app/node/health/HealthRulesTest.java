package dev.troupe.app.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.ServiceStatus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthRulesTest {
  private static final Duration LATER = Duration.ofMinutes(1);

  @Test
  void anAbsentMasterDegradesOnlyAfterTheStart() {
    assertThat(lackOfMaster(Optional.empty(), Duration.ZERO)).isEmpty();
    assertThat(lackOfMaster(Optional.empty(), LATER)).contains("start a majority");
    assertThat(lackOfMaster(Optional.of("n1"), LATER)).isEmpty();
    assertThat(lackOfMaster(Optional.of("n2"), LATER)).contains("n2", "start that node");
  }

  @Test
  void unknownUsersAddToAProblemOnlyAfterTheStart() {
    ServiceStatus told = ServiceStatus.unready("no leader");
    assertThat(HealthRules.withoutUsers(told, Duration.ZERO)).isEqualTo(told);
    assertThat(HealthRules.withoutUsers(told, LATER).problem().orElseThrow())
        .contains("no leader", "list of users");
  }

  private static String lackOfMaster(Optional<String> home, Duration uptime) {
    return HealthRules.lackOfMaster(home, "n2"::equals, uptime).orElse("");
  }
}
