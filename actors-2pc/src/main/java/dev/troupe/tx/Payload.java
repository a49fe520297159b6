package dev.troupe.tx;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.typed.FieldSums;
import dev.troupe.raft.typed.RoundTrip;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * An object of the application, as the serializer that it has bound in Pekko writes it.
 *
 * @param sums its {@link FieldSums}; empty if it was stored without them
 */
@Growing
record Payload(int serializer, String manifest, byte[] bytes, Map<String, Long> sums)
    implements KryoMessage {
  private static final String DROPPED_FIELDS = "troupe.tx.dropped-fields";

  /** Throws an {@link IllegalArgumentException} unless a serializer gives it back unaltered. */
  static Payload of(Serialization serialization, Object value) {
    var bytes = serialization.serialize(value);
    if (bytes.isFailure()) {
      throw new IllegalArgumentException(
          value.getClass().getName()
              + " cannot be serialized; see pekko.actor.serialization-bindings",
          bytes.failed().get());
    }
    Serializer serializer = serialization.findSerializerFor(value);
    Payload written =
        new Payload(
            serializer.identifier(),
            Serializers.manifestFor(serializer, value),
            bytes.get().clone(),
            FieldSums.withEmptyFields(value));
    try {
      RoundTrip.requireUsable(value, written.read(serialization));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new IllegalArgumentException(
          value.getClass().getName() + " is refused: " + e.getMessage(), e.getCause());
    }
    return written;
  }

  /**
   * A new object at each call, so that nobody changes what an entity keeps.
   *
   * @throws IllegalStateException if this version loses a field of it that no migration takes care
   *     of
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  <T> T open(Serialization serialization) {
    Object value = read(serialization);
    List<String> lost = FieldSums.lostIn(value, sums);
    if (!lost.isEmpty() && !isMigrated(serialization, value)) {
      throw new IllegalStateException(
          ("this version loses or alters %s when it reads '%s' (to rename or drop a field, give"
                  + " its serializer a migration)")
              .formatted(String.join(", ", lost), manifest));
    }
    requireWholeMigration(serialization, value, lost);
    return (T) value;
  }

  private void requireWholeMigration(Serialization serialization, Object value, List<String> lost) {
    if (lost.isEmpty()) {
      return;
    }
    List<String> dropped = serialization.system().settings().config().getStringList(DROPPED_FIELDS);
    Optional<String> gap =
        FieldSums.gapInMigration(
            value, sums, lost.stream().filter(it -> !dropped.contains(it)).toList());
    if (gap.isPresent()) {
      throw new IllegalStateException(
          "the migration of '%s' %s (if that is meant, add the old field to %s)"
              .formatted(manifest, gap.get(), DROPPED_FIELDS));
    }
  }

  private boolean isMigrated(Serialization serialization, Object value) {
    Serializer now = serialization.findSerializerFor(value);
    return now.identifier() != serializer || !Serializers.manifestFor(now, value).equals(manifest);
  }

  private Object read(Serialization serialization) {
    var value = serialization.deserialize(bytes.clone(), serializer, manifest);
    if (value.isFailure()) {
      throw new IllegalStateException(
          "the serializer " + serializer + " cannot read '" + manifest + "'", value.failed().get());
    }
    return value.get();
  }
}
