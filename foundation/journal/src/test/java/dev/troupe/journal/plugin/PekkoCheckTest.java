package dev.troupe.journal.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class PekkoCheckTest {
  @Test
  void eachActorSystemRefusesTheVersionsBesideTheSupportedOnes() {
    assertThat(ConfigFactory.load().getStringList("pekko.library-extensions"))
        .contains(PekkoCheck.class.getName());
    PekkoCheck.check("1.1.0");
    for (String version : List.of("1.0.3", "2.0.0-M4")) {
      assertThatThrownBy(() -> PekkoCheck.check(version)).hasMessageContaining("Pekko " + version);
    }
  }
}
