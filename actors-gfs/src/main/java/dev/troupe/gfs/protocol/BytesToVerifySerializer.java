package dev.troupe.gfs.protocol;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import dev.troupe.gfs.GfsMessage.BytesToVerify;
import dev.troupe.kryo.KryoLengths;
import dev.troupe.net.LentBytes;

/** The bytes come last, to be sent from their file, and are received without a copy. */
public final class BytesToVerifySerializer extends Serializer<BytesToVerify> {
  @Override
  public void write(Kryo kryo, Output output, BytesToVerify message) {
    output.writeLong(message.id());
    output.writeLong(message.length());
    output.writeBoolean(message.torn());
    KryoLengths.write(output, message.sums().length);
    for (int sum : message.sums()) {
      output.writeInt(sum);
    }
    KryoLengths.writeBytes(output, message.bytes().toArray());
  }

  @Override
  public BytesToVerify read(Kryo kryo, Input input, Class<? extends BytesToVerify> type) {
    long id = input.readLong();
    long length = input.readLong();
    boolean torn = input.readBoolean();
    int[] sums = new int[KryoLengths.read(input, Integer.BYTES)];
    for (int block = 0; block < sums.length; block++) {
      sums[block] = input.readInt();
    }
    LentBytes bytes =
        LentBytes.read(input, KryoLengths.check(input, input.readVarInt(true) - 1, 1));

    return new BytesToVerify(id, length, torn, sums, bytes);
  }
}
