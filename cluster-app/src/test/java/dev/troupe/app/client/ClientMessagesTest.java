package dev.troupe.app.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of messages with which a command opens the data lane. */
class ClientMessagesTest {

  private static final String MODULES = "troupe.kryo.modules";

  private final Config client = ConfigFactory.load(CommandLane.config("gfs"));

  /** A new module would slow down each command, or end it if it needs one that is off. */
  @Test
  void allOtherModulesAreSwitchedOff() {
    assertThat(client.getObject(MODULES).unwrapped().entrySet())
        .filteredOn(module -> !module.getValue().equals(""))
        .extracting(module -> module.getKey())
        .containsExactlyInAnyOrder("gfs", "mapreduce", "net");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "mapreduce", "frangipani", "tx"})
  void theMessagesOfAServiceNeedNoModuleThatIsOff(String service) {
    Config own = ConfigFactory.defaultReference().withOnlyPath(MODULES + "." + service);
    assertThat(KryoCodec.of(own.withFallback(client)).rows())
        .extracting(row -> row.type().getPackageName())
        .anyMatch(name -> name.startsWith("dev.troupe." + service));
  }
}
