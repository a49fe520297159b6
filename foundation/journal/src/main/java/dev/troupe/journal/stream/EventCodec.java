package dev.troupe.journal.stream;

import dev.troupe.journal.JournalException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.OptionalLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.Option;

/**
 * One event as bytes: what Pekko says about it, and its payload by the ActorSystem's own
 * serializers. Deserialization needs the serializer's identifier to be configured still.
 */
public final class EventCodec {
  /** Has no count of skipped numbers, and 0 for its time. */
  private static final byte VERSION_1 = 1;

  private static final byte VERSION = 2;

  private final Serialization serialization;

  /** With the serializers of this system. */
  public EventCodec(ActorSystem system) {
    this.serialization = SerializationExtension.get(system);
  }

  public EventBytes encode(PersistentRepr event, long skipped, long nowMillis) {
    byte[] uuid = utf8(event.writerUuid());
    byte[] manifest = utf8(event.manifest());
    Serialized payload = serialize(event.payload());
    Option<Object> metadata = event.metadata();
    byte[] about = metadata.isDefined() ? object(metadata.get()) : new byte[0];
    ByteBuffer out =
        ByteBuffer.allocate(
            1
                + 8
                + 8
                + 4 * 4
                + uuid.length
                + manifest.length
                + about.length
                + payload.headLength());
    out.put(VERSION)
        .putLong(skipped)
        .putLong(event.timestamp() == 0 ? nowMillis : event.timestamp());
    put(out, uuid);
    put(out, manifest);
    put(out, about);
    payload.putHead(out.putInt(payload.length()));
    return new EventBytes(out.array(), payload.bytes());
  }

  /** Whether two encodings are of one event of one writer; only their times may differ. */
  public static boolean isSame(byte[] one, byte[] other) {
    int afterTime = 1 + 8 + 8;
    return Arrays.equals(one, afterTime, one.length, other, afterTime, other.length);
  }

  /** How many numbers before this event were left out with reason, if its format says so. */
  public static OptionalLong skipped(StoredEvent stored) {
    ByteBuffer in = ByteBuffer.wrap(stored.bytes());
    return in.get() == VERSION ? OptionalLong.of(in.getLong()) : OptionalLong.empty();
  }

  public static Instant timeOf(StoredEvent stored) {
    ByteBuffer in = ByteBuffer.wrap(stored.bytes());
    return Instant.ofEpochMilli(in.getLong(in.get(0) == VERSION_1 ? 1 : 1 + 8));
  }

  public PersistentRepr decode(String persistenceId, StoredEvent stored) {
    ByteBuffer in = ByteBuffer.wrap(stored.bytes());
    byte version = in.get();
    if (version == VERSION) {
      in.getLong();
    } else if (version != VERSION_1) {
      throw new JournalException(
          persistenceId + "/" + stored.sequence() + " has unknown format " + version);
    }
    long timestamp = in.getLong();
    String uuid = string(Operation.bytes(in));
    String manifest = string(Operation.bytes(in));
    byte[] about = Operation.bytes(in);
    Object payload = fromBytes(Operation.bytes(in));
    PersistentRepr event =
        PersistentRepr.apply(payload, stored.sequence(), persistenceId, manifest, false, null, uuid)
            .withTimestamp(timestamp);
    return about.length == 0 ? event : event.withMetadata(fromBytes(about));
  }

  /** An object as bytes of a serializer that is configured for it. */
  public record Serialized(int serializer, String manifest, byte[] bytes) {

    /** Of all three as they stand one after the other. */
    int length() {
      return headLength() + bytes.length;
    }

    int headLength() {
      return 8 + utf8(manifest).length;
    }

    /** Puts what stands before the bytes. */
    ByteBuffer putHead(ByteBuffer out) {
      byte[] name = utf8(manifest);
      return out.putInt(serializer).putInt(name.length).put(name);
    }
  }

  public Serialized serialize(Object object) {
    Serializer serializer = serialization.findSerializerFor(object);
    // Not serializer.toBinary: an ActorRef within the object needs this system's address.
    byte[] bytes = serialization.serialize(object).get();
    return new Serialized(
        serializer.identifier(), Serializers.manifestFor(serializer, object), bytes);
  }

  public Object deserialize(Serialized serialized) {
    return serialization
        .deserialize(serialized.bytes(), serialized.serializer(), serialized.manifest())
        .get();
  }

  /** Serializer id, manifest and bytes of an object, in one. */
  public byte[] object(Object object) {
    Serialized serialized = serialize(object);
    ByteBuffer out = serialized.putHead(ByteBuffer.allocate(serialized.length()));
    return out.put(serialized.bytes()).array();
  }

  /** The reverse of {@link #object(Object)}. */
  public Object fromBytes(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    int serializer = in.getInt();
    String manifest = string(Operation.bytes(in));
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return deserialize(new Serialized(serializer, manifest, bytes));
  }

  private static void put(ByteBuffer out, byte[] bytes) {
    out.putInt(bytes.length).put(bytes);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String string(byte[] utf8) {
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
