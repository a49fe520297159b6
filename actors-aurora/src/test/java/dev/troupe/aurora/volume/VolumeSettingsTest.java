package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "groups = 0",
        "range-bytes = 100",
        "writer-timeout = 50ms",
        "max-transaction-bytes = 1 GiB",
        "batch-bytes = 2 MiB"
      })
  void aWrongSettingIsRefusedByItsKey(String setting) {
    assertThatThrownBy(() -> settings(setting))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("troupe.aurora.volume." + setting.substring(0, setting.indexOf(' ')));
  }

  @Test
  void theLargestSettingsKeepAWriterWithinTheAllocationLimit() {
    VolumeSettings largest = settings("max-transaction-bytes = 512 MiB, batch-bytes = 1 MiB");

    long records =
        (largest.maxTransactionBytes() + largest.undurableBytes()) / Change.erase(0).bytes();

    assertThat(records).isLessThan(Epoch.ALLOCATION_LIMIT);
  }

  private static VolumeSettings settings(String keys) {
    Config own = ConfigFactory.parseString("troupe.aurora.volume {" + keys + "}");
    return VolumeSettings.of(own.withFallback(ConfigFactory.load()));
  }
}
