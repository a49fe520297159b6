package dev.troupe.tx;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Collections.reverseOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.tx.protocol.Payload;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** States that their serializer alters, or that a later version reads in another way. */
class EntityValuesTest {
  @AutoClose("terminate")
  private final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "entities",
          ConfigFactory.parseString(
                  "pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }"
                      + ", troupe.tx.dropped-fields = [Account.note]"
                      + ", troupe.kryo.modules.values = \""
                      + Module.class.getName()
                      + "\"")
              .withFallback(ConfigFactory.defaultReference()));

  record Account(long cents) implements Serializable {}

  record Purse(long cents, long debt) implements KryoMessage {}

  static final class Module implements KryoModule {
    @Override
    public int firstId() {
      return 9690;
    }

    @Override
    public int lastId() {
      return 9690;
    }

    @Override
    public void register(KryoTable table) {
      table.add(9690, Purse.class);
    }
  }

  /** Comes back in the natural order, as with Jackson. */
  record Bids(SortedSet<Integer> prices) implements Serializable {
    @SuppressWarnings("UnusedMethod") // the serializer calls it
    private Object readResolve() {
      return new Bids(new TreeSet<>(List.copyOf(prices)));
    }
  }

  @Test
  void aStateWhoseFieldWasRenamedIsNeitherReadNorChangedWithoutAMigration() {
    Serialization serialization = SerializationExtension.get(system);
    var accounts =
        new Entities<Account, Long>(
            system,
            "accounts",
            id -> null,
            (it, more) -> new Account(more),
            () -> null,
            Optional::empty);
    Payload now = Payload.of(serialization, new Account(105));
    byte[] bytes =
        new String(now.bytes(), ISO_8859_1).replace("cents", "coins").getBytes(ISO_8859_1);
    var sums = Map.of("Account.coins", now.sums().get("Account.cents"));
    Payload old = new Payload(now.serializer(), now.manifest(), bytes, sums, null);

    for (Payload change : new Payload[] {null, Payload.of(serialization, 1L)}) {
      assertThatThrownBy(() -> accounts.open(accounts.after("a", old, change)))
          .hasMessageContainingAll("loses or alters Account.coins", "migration");
    }
    Payload ofFormat5 = new Payload(now.serializer(), now.manifest(), now.bytes(), Map.of(), null);
    assertThat(ofFormat5.<Account>open(serialization)).isEqualTo(new Account(105));
  }

  @Test
  void reorderedComponentsAreReadByNameAndRefusedWithoutNames() {
    Serialization serialization = SerializationExtension.get(system);
    Payload now = Payload.of(serialization, new Purse(5, 0));
    byte[] reversed = Payload.of(serialization, new Purse(0, 5)).bytes();
    String layout = now.layout().replaceFirst(":(..)(..);", ":$2$1;");
    assertThat(
            new Payload(now.serializer(), "", reversed, now.sums(), layout)
                .<Purse>open(serialization))
        .isEqualTo(new Purse(5, 0));
    assertThatThrownBy(
            () -> new Payload(now.serializer(), "", reversed, now.sums(), null).open(serialization))
        .hasMessageContaining("loses or alters Purse.cents");
  }

  @Test
  void aStateThatItsSerializerAltersIsRefused() {
    var bids =
        new Entities<Bids, Integer>(
            system,
            "bids",
            id -> null,
            (it, price) -> new Bids(new TreeSet<>(reverseOrder())),
            () -> null,
            Optional::empty);
    Payload change = Payload.of(SerializationExtension.get(system), 99);
    assertThatThrownBy(() -> bids.after("a", null, change))
        .hasMessageContaining("Bids.prices loses its comparator");
  }

  /** Reads a state that had these sums under another manifest, as after a migration. */
  private Account migrated(Map<String, Long> sums, Account now) {
    Serialization serialization = SerializationExtension.get(system);
    Payload written = Payload.of(serialization, now);
    return new Payload(written.serializer(), Bids.class.getName(), written.bytes(), sums, null)
        .open(serialization);
  }

  @Test
  void aMigrationMayConvertAndDropButNotForgetARename() {
    Account empty = new Account(0);
    assertThatThrownBy(() -> migrated(Map.of("Account.euros", 7L), empty))
        .hasMessageContainingAll(
            "loses Account.euros", "new Account.cents empty", "dropped-fields");
    assertThat(migrated(Map.of("Account.euros", 7L), new Account(700)).cents()).isEqualTo(700);
    assertThat(migrated(Map.of("Account.note", 7L), empty)).isEqualTo(empty);
    assertThat(migrated(Map.of("Purse.owner", 7L, "Purse.cents", 0L), empty)).isEqualTo(empty);
    var withOwner = new TreeMap<>(Payload.of(SerializationExtension.get(system), empty).sums());
    withOwner.put("Account.owner", 7L);
    assertThat(migrated(withOwner, empty)).isEqualTo(empty);
  }
}
