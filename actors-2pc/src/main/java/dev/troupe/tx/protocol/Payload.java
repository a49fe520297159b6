package dev.troupe.tx.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoSerializer;
import dev.troupe.raft.typed.FieldSums;
import dev.troupe.raft.typed.RoundTrip;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * An object of the application, as the serializer that it has bound in Pekko writes it.
 *
 * @param sums its {@link FieldSums}; empty if it was stored without them
 * @param layout Kryo's manifest, apart since a change of it is no migration; null for others
 */
@Growing
public record Payload(
    int serializer, String manifest, byte[] bytes, Map<String, Long> sums, String layout)
    implements KryoMessage {
  private static final String DROPPED_FIELDS = "troupe.tx.dropped-fields";

  /** This version of the application cannot read a value, or not all of it. */
  public static final class Unreadable extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public Unreadable(String why, Throwable cause) {
      super(why, cause);
    }
  }

  /** Throws an {@link IllegalArgumentException} unless a serializer gives it back unaltered. */
  public static Payload of(Serialization serialization, Object value) {
    Payload written = write(serialization, value);
    try {
      RoundTrip.requireUsable(value, written.read(serialization));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new IllegalArgumentException(
          value.getClass().getName() + " is refused: " + e.getMessage(), e.getCause());
    }
    return written;
  }

  /** The sums show what an earlier version skips, so Kryo may let it skip in any record. */
  private static Payload write(Serialization serialization, Object value) {
    try {
      Serializer serializer = serialization.findSerializerFor(value);
      Map<String, Long> sums = FieldSums.withEmptyFields(value);
      if (serializer instanceof KryoSerializer kryo) {
        KryoCodec.Written written = kryo.writeGrowing(value);
        return new Payload(kryo.identifier(), "", written.bytes(), sums, written.manifest());
      }
      byte[] bytes = serialization.serialize(value).get().clone();
      return new Payload(
          serializer.identifier(), Serializers.manifestFor(serializer, value), bytes, sums, null);
    } catch (Exception e) { // Scala throws checked exceptions undeclared
      throw new IllegalArgumentException(
          value.getClass().getName()
              + " cannot be serialized; see pekko.actor.serialization-bindings",
          e);
    }
  }

  /**
   * A new object at each call, so that nobody changes what an entity keeps.
   *
   * @throws Unreadable if this version loses a field of it that no migration takes care of
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  public <T> T open(Serialization serialization) {
    Object value = read(serialization);
    List<String> lost = FieldSums.lostIn(value, sums);
    if (!lost.isEmpty() && !isMigrated(serialization, value)) {
      throw new Unreadable(
          ("this version loses or alters %s when it reads '%s' (to rename or drop a field, give"
                  + " its serializer a migration)")
              .formatted(
                  String.join(", ", lost),
                  manifest.isEmpty() ? value.getClass().getName() : manifest),
          null);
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
      throw new Unreadable(
          "the migration of '%s' %s (if that is meant, add the old field to %s)"
              .formatted(manifest, gap.get(), DROPPED_FIELDS),
          null);
    }
  }

  private boolean isMigrated(Serialization serialization, Object value) {
    Serializer now = serialization.findSerializerFor(value);
    return now.identifier() != serializer
        || !(now instanceof KryoSerializer || Serializers.manifestFor(now, value).equals(manifest));
  }

  private Object read(Serialization serialization) {
    var value =
        serialization.deserialize(
            bytes.clone(), serializer, Objects.requireNonNullElse(layout, manifest));
    if (value.isFailure()) {
      throw new Unreadable(
          "the serializer " + serializer + " cannot read '" + manifest + "'", value.failed().get());
    }
    return value.get();
  }
}
