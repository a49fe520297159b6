package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;

/**
 * The first frame on a connection, from either side: who speaks.
 *
 * @param peer the process, by the address that it has in messages
 * @param run drawn when the process started, so that its successor of the same name is told apart
 */
record LaneHello(LanePeer peer, long run) {

  private static final long MAGIC = 0x54524F5550450002L; // "TROUPE", and the version of the frames

  /** Three names of 255 bytes and the numbers; whoever sends more as its first frame is no peer. */
  static final int MAX_BYTES = 1024;

  ByteBuf encode(ByteBufAllocator alloc) {
    ByteBuf frame = alloc.buffer(MAX_BYTES).writeInt(0).writeLong(MAGIC).writeLong(run);
    LaneText.write(frame, peer.node());
    LaneText.write(frame, peer.host());
    frame.writeShort(peer.port());
    return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
  }

  /** Empty if it is none. */
  static Optional<LaneHello> decode(ByteBuf frame) {
    try {
      if (frame.readLong() != MAGIC) {
        return Optional.empty();
      }
      long run = frame.readLong();
      LanePeer peer =
          new LanePeer(LaneText.read(frame), LaneText.read(frame), frame.readUnsignedShort());
      return Optional.of(new LaneHello(peer, run));
    } catch (IndexOutOfBoundsException tooShort) {
      return Optional.empty();
    }
  }
}
