package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.tx.protocol.Payload;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EntitiesTest {
  @AutoClose("terminate")
  private final ActorSystem<Void> system =
      ActorSystem.create(Behaviors.empty(), "entities", ConfigFactory.defaultReference());

  private static byte[] increment(byte[] counters, int index) {
    counters[index]++;
    return counters;
  }

  @Test
  void aFirstStateMayBeNullOrLackASerializer() {
    Serialization serialization = SerializationExtension.get(system);
    for (Object none : new Object[] {null, new Object()}) {
      var entities =
          new Entities<Object, String>(
              system,
              "seats",
              id -> none,
              (state, guest) -> state + guest,
              () -> null,
              Optional::empty);
      String after =
          entities.after("a", null, Payload.of(serialization, "ada")).open(serialization);
      assertThat(after).isEqualTo(none + "ada");
    }
  }

  @Test
  void anUncommittedChangeLeavesASharedFirstStateAlone() {
    Serialization serialization = SerializationExtension.get(system);
    byte[] shared = {7};
    var entities =
        new Entities<byte[], Integer>(
            system, "counters", id -> shared, EntitiesTest::increment, () -> null, Optional::empty);

    assertThat(entities.after("a", null, Payload.of(serialization, 0)).bytes()).containsExactly(8);

    assertThat(entities.after("a", null, null).bytes()).containsExactly(7);
    assertThat(entities.after("b", null, null).bytes()).containsExactly(7);
  }
}
