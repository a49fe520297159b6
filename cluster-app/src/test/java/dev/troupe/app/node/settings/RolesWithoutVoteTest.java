package dev.troupe.app.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class RolesWithoutVoteTest {
  private static NodeSettings withSeeds(String more) {
    String own =
        "troupe.node { name = w1, data = /some/where, host = 127.0.0.1, seeds = [\"127.0.0.1:1\"] }\n";
    return NodeSettings.of(
        ConfigFactory.parseString(own + more)
            .withFallback(ConfigFactory.defaultReference())
            .resolve());
  }

  @Test
  void theDefaultRolesLackZooKeeperAndNamingItIsRefused() {
    assertThat(withSeeds("").roles()).contains("store", "gfs").doesNotContain("zookeeper");
    assertThatThrownBy(() -> withSeeds("troupe.node.roles = [store, zookeeper]"))
        .isInstanceOf(BadSetting.class)
        .hasMessageStartingWith("troupe.node.roles: must not have zookeeper");
  }
}
