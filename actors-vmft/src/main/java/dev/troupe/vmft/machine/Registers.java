package dev.troupe.vmft.machine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Arrays in the state outside a machine's memory. */
public final class Registers {
  private Registers() {}

  /** Writes the length, and then the bytes. */
  public static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** The reverse of {@link #writeBytes}. */
  public static byte[] readBytes(DataInputStream in) throws IOException {
    return in.readNBytes(in.readInt());
  }
}
