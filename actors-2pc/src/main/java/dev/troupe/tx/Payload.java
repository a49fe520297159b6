package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/** An object of the application, as the serializer that it has bound in Pekko writes it. */
record Payload(int serializer, String manifest, byte[] bytes) implements KryoMessage {

  /** Throws an {@link IllegalArgumentException} if no serializer takes it. */
  static Payload of(Serialization serialization, Object value) {
    var bytes = serialization.serialize(value);
    if (bytes.isFailure()) {
      throw new IllegalArgumentException(
          value.getClass().getName()
              + " cannot be serialized; see pekko.actor.serialization-bindings",
          bytes.failed().get());
    }
    Serializer serializer = serialization.findSerializerFor(value);
    return new Payload(
        serializer.identifier(), Serializers.manifestFor(serializer, value), bytes.get().clone());
  }

  /** A new object at each call, so that nobody changes what an entity keeps. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  <T> T open(Serialization serialization) {
    var value = serialization.deserialize(bytes.clone(), serializer, manifest);
    if (value.isFailure()) {
      throw new IllegalStateException(
          "the serializer " + serializer + " cannot read '" + manifest + "'", value.failed().get());
    }
    return (T) value.get();
  }
}
