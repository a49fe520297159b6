package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.kryo.KryoTables;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/internals/add-a-system.md gives the numbers 860 to 939 to a user's system. */
@Tag("structure")
class FreeNumbersTest {
  record Hello(int number) implements KryoMessage {}

  static final class OfAUser implements KryoModule {
    @Override
    public int firstId() {
      return 860;
    }

    @Override
    public int lastId() {
      return 939;
    }

    @Override
    public void register(KryoTable table) {
      table.add(860, Hello.class);
    }
  }

  @Test
  void noModuleOfANodeTakesThem() {
    Config config =
        ConfigFactory.parseMap(Map.of("troupe.kryo.modules.mine", OfAUser.class.getName()))
            .withFallback(ConfigFactory.defaultReference());
    assertThat(KryoTables.lines(KryoTables.of(config))).contains("860 " + Hello.class.getName());
  }
}
