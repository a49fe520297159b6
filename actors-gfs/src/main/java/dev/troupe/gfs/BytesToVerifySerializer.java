package dev.troupe.gfs;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import dev.troupe.gfs.GfsMessage.BytesToVerify;
import dev.troupe.kryo.KryoLengths;

/** Reads into one of the {@link PieceArrays}. The bytes come last, to be sent from their file. */
final class BytesToVerifySerializer extends Serializer<BytesToVerify> {
  @Override
  public void write(Kryo kryo, Output output, BytesToVerify message) {
    output.writeLong(message.id());
    output.writeLong(message.length());
    output.writeBoolean(message.torn());
    KryoLengths.write(output, message.sums().length);
    for (int sum : message.sums()) {
      output.writeInt(sum);
    }
    KryoLengths.writeBytes(output, message.bytes());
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
    byte[] bytes = PieceArrays.take(KryoLengths.check(input, input.readVarInt(true) - 1, 1));
    input.readBytes(bytes);
    return new BytesToVerify(id, length, torn, sums, bytes);
  }
}
