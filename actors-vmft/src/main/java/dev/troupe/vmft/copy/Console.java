package dev.troupe.vmft.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.vmft.GuestLog;
import dev.troupe.vmft.machine.Registers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;

/** The end of a guest's standard output and error. Its machine writes, and the node reads. */
public final class Console {
  private static final int KEPT = 64 << 10;

  private final byte[] ring = new byte[KEPT];
  private long end;

  synchronized void append(byte[] bytes) {
    for (byte next : bytes) {
      ring[(int) (end++ % KEPT)] = next;
    }
  }

  /** A character that is not whole yet is left for the next call. */
  public synchronized GuestLog read(long from) {
    long asked = from < 0 || from > end ? 0 : from; // beyond the end: the guest has begun anew
    long start = Math.max(asked, end - KEPT);
    ByteBuffer bytes = ByteBuffer.wrap(since(start));
    CharBuffer text = CharBuffer.allocate(bytes.remaining());
    UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).decode(bytes, text, false);
    return new GuestLog(text.flip().toString(), start - asked, start + bytes.position());
  }

  private byte[] since(long start) {
    byte[] bytes = new byte[(int) (end - start)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = ring[(int) ((start + i) % KEPT)];
    }
    return bytes;
  }

  synchronized void save(DataOutputStream out) throws IOException {
    long start = Math.max(0, end - KEPT);
    out.writeLong(start);
    Registers.writeBytes(out, since(start));
  }

  synchronized void restore(DataInputStream in) throws IOException {
    end = in.readLong();
    append(Registers.readBytes(in));
  }
}
