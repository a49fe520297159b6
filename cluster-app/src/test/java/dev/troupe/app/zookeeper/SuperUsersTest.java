package dev.troupe.app.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.tree.AclRules;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuperUsersTest {
  private static final String ROOT = '"' + AclRules.digest("root:a b".getBytes(UTF_8)).id() + '"';

  private static Optional<String> refusal(String auth, String header) {
    return SuperUsers.refusal(
        ZooKeeperSettings.of(
            ConfigFactory.parseString("troupe.zookeeper.auth { " + auth + " }")
                .withFallback(ConfigFactory.defaultReference())),
        Optional.ofNullable(header));
  }

  @Test
  void superUsersAreAskedForThoughThePortDemandsNothing() {
    String auth = "super-users = [" + ROOT + "]";
    assertThat(refusal(auth, "Digest root:a b")).isEmpty();
    assertThat(refusal(auth, "digest root:a")).isPresent();
    assertThat(refusal(auth, "digest")).isPresent();
    assertThat(refusal(auth, null)).isPresent();
  }

  @Test
  void whereAuthenticationIsRequiredAnOrdinaryUserIsNotEnough() {
    assertThat(refusal("required = on, users = [" + ROOT + "]", "digest root:a b").orElseThrow())
        .contains("super-users names none");
  }
}
