package dev.troupe.kryo;

import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.serialization.ByteBufferSerializer;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Pekko's serializer for everything marked {@link KryoMessage}; made by Pekko from {@code
 * reference.conf}.
 *
 * <p>The class id at the start of the bytes tells the class. The manifest has only the order of the
 * names in an application's classes. Artery writes and reads its own buffers through it, without an
 * array in between.
 */
@InternalApi
public final class KryoSerializer extends SerializerWithStringManifest
    implements ByteBufferSerializer {

  /** Pekko's number for this serializer, in every frame and every journal. Never changes. */
  public static final int IDENTIFIER = 7400;

  private final KryoCodec codec;

  /**
   * Called by Pekko when the system starts.
   *
   * @throws KryoTableException if the modules contradict each other: the system does not start
   */
  public KryoSerializer(ExtendedActorSystem system) {
    codec = KryoCodec.of(system);
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return codec.manifest(message);
  }

  @Override
  public byte[] toBinary(Object message) {
    return codec.toBytes(message);
  }

  /** See {@link KryoCodec#writeGrowing}. */
  public KryoCodec.Written writeGrowing(Object message) {
    return codec.writeGrowing(message);
  }

  /** No class is ever found by a name in the manifest. */
  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return codec.fromBytes(bytes, manifest);
  }

  /**
   * Writes at the buffer's position.
   *
   * @throws BufferOverflowException if the message does not fit, which Artery reports as an
   *     oversized message
   */
  @Override
  public void toBinary(Object message, ByteBuffer buffer) {
    codec.write(message, buffer);
  }

  @Override
  public Object fromBinary(ByteBuffer buffer, String manifest) {
    return codec.read(buffer, manifest);
  }
}
