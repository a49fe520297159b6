package dev.troupe.vmft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VmSettingsTest {
  private static VmSettings of(String settings) {
    return VmSettings.of(
        ConfigFactory.parseString("troupe.vm {" + settings + "}")
            .withFallback(ConfigFactory.load()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateway.host = "0.0.0.0"             | allowed-networks
          gateway.allowed-networks = ["many"]  | allowed-networks
          failure-timeout = 10ms               | failure-timeout
          failure-timeout = 6s                 | gateway.timeout
          max-guests = 65                      | max-guests
          """)
  void aWrongSettingIsNamed(String setting, String named) {
    assertThatThrownBy(() -> of(setting))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(named);
  }

  @Test
  void theDefaultsOfClientPortsExposeNoGuest() {
    var secured =
        ConfigFactory.parseString(
            """
        troupe.clients {
          host = "0.0.0.0", allowed-networks = ["10.0.0.0/8"]
          login-required = on, certificate = pom.xml, key = pom.xml # any readable file
        }
        """);
    assertThat(VmSettings.of(secured.withFallback(ConfigFactory.load())).access().host())
        .isEqualTo("127.0.0.1");
  }

  @Test
  void onlyAListOfNetworksOpensThePortsBeyondLoopback() {
    assertThat(of("").access().address().isLoopbackAddress()).isTrue();
    assertThat(
            of("gateway { host = \"0.0.0.0\", allowed-networks = [\"10.0.0.0/8\"] }")
                .access()
                .address()
                .isAnyLocalAddress())
        .isTrue();
  }
}
