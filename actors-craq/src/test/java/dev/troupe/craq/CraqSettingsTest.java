package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CraqSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "reads, head",
    "lease, 50ms",
    "max-stall, 100ms",
    "max-pending-bytes, 1 GiB",
    "sweep-every, 0s"
  })
  void aValueThatCannotWorkIsRefusedByItsKey(String key, String value) {
    Config config =
        ConfigFactory.parseString("troupe.craq." + key + " = " + value)
            .withFallback(ConfigFactory.load());

    assertThatThrownBy(() -> CraqSettings.of(config))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("troupe.craq." + key);
  }
}
