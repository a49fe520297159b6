package dev.troupe.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoSerializer;
import dev.troupe.raft.version.ClusterVersion;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/** Stores a value as its Pekko serializer's id, its manifest and its bytes. Null has no bytes. */
final class PekkoCodec implements Codec {
  private static final String MIGRATIONS = "pekko.serialization.jackson.migrations";

  /** The first cluster version in which all nodes compare the sums of requests and replies. */
  private static final int WITH_SUMS = 7;

  private final Serialization serialization;
  private final Optional<ClusterVersion> version;

  /** Writes bare values, for a reader of the same version. */
  PekkoCodec(ClassicActorSystemProvider system) {
    this(system, Optional.empty());
  }

  private PekkoCodec(ClassicActorSystemProvider system, Optional<ClusterVersion> version) {
    this.serialization = SerializationExtension.get(system);
    this.version = version;
  }

  static PekkoCodec ofNode(ClassicActorSystemProvider system) {
    return new PekkoCodec(system, Optional.of(ClusterVersion.get(system)));
  }

  private boolean allCompareSums() {
    return version.isPresent() && version.get().current() >= WITH_SUMS;
  }

  /**
   * A new node that does not know the version yet risks the refusal of a request rather than a
   * loss.
   */
  @Override
  public boolean sendsSums(byte tag) {
    return allCompareSums()
        || (tag != Tagged.REPLY && version.isPresent() && !version.get().isKnown());
  }

  @Override
  public byte[] write(Object value) {
    if (value == null) {
      return new byte[0];
    }
    try {
      Serializer serializer = serialization.findSerializerFor(value);
      if (serializer instanceof KryoSerializer kryo && allCompareSums()) {
        KryoCodec.Written written = kryo.writeGrowing(value);
        return joined(serializer, written.manifest(), written.bytes());
      }
      return joined(
          serializer,
          Serializers.manifestFor(serializer, value),
          serialization.serialize(value).get());
    } catch (Exception e) { // Scala throws checked exceptions undeclared
      throw new IllegalArgumentException(
          "cannot serialize %s (see pekko.actor.serialization-bindings): %s"
              .formatted(value.getClass().getName(), e),
          e);
    }
  }

  private static byte[] joined(Serializer serializer, String text, byte[] body) {
    byte[] manifest = text.getBytes(UTF_8);
    return ByteBuffer.allocate(2 * Integer.BYTES + manifest.length + body.length)
        .putInt(serializer.identifier())
        .putInt(manifest.length)
        .put(manifest)
        .put(body)
        .array();
  }

  @Override
  public String manifest(Object value) {
    Serializer serializer = serialization.findSerializerFor(value);
    boolean migrates = !(serializer instanceof KryoSerializer);
    return serializer.identifier()
        + " "
        + (migrates ? Serializers.manifestFor(serializer, value) : "");
  }

  @Override
  public boolean migrates(String simpleName) {
    Config config = serialization.system().settings().config();
    return config.hasPath(MIGRATIONS)
        && config.getObject(MIGRATIONS).keySet().stream()
            .anyMatch(name -> name.endsWith("." + simpleName) || name.endsWith("$" + simpleName));
  }

  /** False if no value of this very class can be written. */
  boolean hasSerializer(Class<?> type) {
    try {
      return !(serialization.serializerFor(type) instanceof DisabledJavaSerializer);
    } catch (Exception notBound) {
      return false;
    }
  }

  @Override
  public Object read(byte[] bytes) {
    if (bytes.length == 0) {
      return null;
    }
    try {
      ByteBuffer head = ByteBuffer.wrap(bytes);
      int serializer = head.getInt();
      int length = head.getInt();
      String manifest = new String(bytes, head.position(), length, UTF_8);
      byte[] body = Arrays.copyOfRange(bytes, head.position() + length, bytes.length);
      return serialization.deserialize(body, serializer, manifest).get();
    } catch (Exception e) {
      throw new IllegalArgumentException("cannot deserialize a value: " + e, e);
    }
  }
}
