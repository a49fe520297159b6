package dev.troupe.net;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * A frame whose end goes from a file to the socket without a copy. Netty's own region would be a
 * second message, so a heartbeat could get into the frame, and it closes the connection if the file
 * was cut meanwhile.
 */
final class FileFrame extends AbstractReferenceCounted implements FileRegion {
  private static final int ZEROS = 16 << 10;

  private final ByteBuffer head;
  private final FileBytes tail;
  private int tailSent;
  private boolean fileFailed;

  FileFrame(ByteBuffer head, FileBytes tail) {
    this.head = head;
    this.tail = tail;
  }

  @Override
  public long transferTo(WritableByteChannel socket, long position) throws IOException {
    long before = transferred();
    if (head.hasRemaining()) {
      socket.write(head);
    }
    if (!head.hasRemaining() && tailSent < tail.count()) {
      tailSent += (int) writeTail(socket);
    }
    return transferred() - before;
  }

  /** The frame's length has been sent, so zeros stand in for bytes that the file does not give. */
  private long writeTail(WritableByteChannel socket) throws IOException {
    if (!fileFailed) {
      try {
        return tail.transferTo(tailSent, socket);
      } catch (IOException failed) {
        fileFailed = true; // If the socket is at fault, it fails again below.
      }
    }
    return socket.write(ByteBuffer.allocate(Math.min(ZEROS, tail.count() - tailSent)));
  }

  @Override
  public long count() {
    return (long) head.limit() + tail.count();
  }

  @Override
  public long transferred() {
    return (long) head.position() + tailSent;
  }

  @Override
  @SuppressWarnings("deprecation") // Netty still demands the misspelled one.
  public long transfered() {
    return transferred();
  }

  @Override
  public long position() {
    return 0;
  }

  @Override
  protected void deallocate() {
    tail.close();
  }

  @Override
  public FileFrame retain() {
    return retain(1);
  }

  @Override
  public FileFrame retain(int increment) {
    super.retain(increment);
    return this;
  }

  @Override
  public FileFrame touch() {
    return this;
  }

  @Override
  public FileFrame touch(Object hint) {
    return this;
  }
}
