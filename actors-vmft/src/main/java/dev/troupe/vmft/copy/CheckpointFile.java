package dev.troupe.vmft.copy;

import dev.troupe.net.Hashes;
import dev.troupe.vmft.Entry;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Registers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The format of a checkpoint: the entries of a state transfer, each after its CRC-32C and length.
 * The time comes last.
 */
final class CheckpointFile {
  static final int TRAILER_BYTES = 16;

  private static final int MAGIC = 0x564d_4331; // "VMC1"
  private static final int TIME_MAGIC = 0x5449_4d45; // "TIME"
  private static final int MAX_ENTRY_BYTES = 2 * Machine.PAGE_BYTES;
  private static final int PIECES_AT_ONCE = 4;

  private final DataOutputStream out;
  private final StateTransfer transfer;

  /** With one round before the pause, so that no page is in the file more than twice. */
  CheckpointFile(OutputStream out, Vm vm) {
    this.out = new DataOutputStream(out);
    this.transfer = new StateTransfer(vm, 1);
  }

  /** Writes some pages, and tells whether it is time to finish. */
  boolean advance() throws IOException {
    try {
      return IntStream.range(0, PIECES_AT_ONCE).anyMatch(piece -> transfer.advance(this::put));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Writes all that the file lacks of the present state. */
  void finish(Instant now) throws IOException {
    try {
      transfer.finish(this::put);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    out.write(trailer(now));
  }

  private void put(Entry entry) {
    byte[] bytes = entry.encode();
    try {
      if (out.size() == 0) {
        out.writeInt(MAGIC);
      }
      out.writeInt(Hashes.crc32c(bytes, 0, bytes.length));
      Registers.writeBytes(out, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] trailer(Instant time) {
    ByteBuffer bytes =
        ByteBuffer.allocate(TRAILER_BYTES).putLong(time.toEpochMilli()).putInt(TIME_MAGIC);
    return bytes.putInt(Hashes.crc32c(bytes.array(), 0, TRAILER_BYTES)).array();
  }

  /** From a file's last bytes; empty if the file ends without a time. */
  static Optional<Instant> timeIn(byte[] tail) {
    Instant time = Instant.ofEpochMilli(ByteBuffer.wrap(Arrays.copyOf(tail, Long.BYTES)).getLong());
    return Arrays.equals(tail, trailer(time)) ? Optional.of(time) : Optional.empty();
  }

  static void read(DataInputStream in, Vm vm) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new Divergence("it is no checkpoint");
    }
    Entry entry;
    do {
      int crc = in.readInt();
      byte[] bytes = in.readNBytes(Math.max(0, Math.min(in.readInt(), MAX_ENTRY_BYTES)));
      if (bytes.length == 0 || Hashes.crc32c(bytes, 0, bytes.length) != crc) {
        throw new Divergence("a checksum differs");
      }
      entry = Entry.decode(bytes);
      vm.replay(entry);
    } while (!(entry instanceof Entry.Hashed));
  }
}
