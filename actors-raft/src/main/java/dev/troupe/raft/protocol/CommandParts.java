package dev.troupe.raft.protocol;

import dev.troupe.raft.RaftSettings;
import java.nio.ByteBuffer;

/**
 * The place of a command that is too large for one entry. Its client sends it as consecutive parts,
 * which the client's session keeps as it keeps replies. So they are in snapshots and within the
 * sessions' bounds, and the parts of an abandoned command go with the next acknowledgement.
 *
 * @param first the sequence number of the first part
 * @param end the number behind that of the last part
 */
public record CommandParts(long session, long first, long end) {
  /** A session may keep half of all sessions' bytes, and needs space for replies too. */
  public static long largestCommand(RaftSettings settings) {
    return Math.max(settings.maxCommandBytes(), settings.sessions().maxBytes() / 8 * 3);
  }

  public static int partBytes(RaftSettings settings) {
    return Math.min(settings.maxCommandBytes(), settings.maxAppendBytes());
  }

  public static CommandParts fromBytes(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new CommandParts(in.getLong(), in.getLong(), in.getLong());
  }

  public byte[] toBytes() {
    return ByteBuffer.allocate(3 * Long.BYTES).putLong(session).putLong(first).putLong(end).array();
  }
}
