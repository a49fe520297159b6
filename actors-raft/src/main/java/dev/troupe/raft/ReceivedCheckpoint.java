package dev.troupe.raft;

import dev.troupe.raft.CheckpointHead.Part;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;

/** Takes the stream of a leader's checkpoint apart into its files, as it arrives. */
final class ReceivedCheckpoint implements SnapshotFiles.Draft {
  private final CheckpointFiles files;
  private final Path folder;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();
  private Iterator<Part> parts;
  private FileChannel part;
  private long unsynced;

  /** Bytes that are missing of the head's length, of the head, or of the part. */
  private long missing = Integer.BYTES;

  ReceivedCheckpoint(CheckpointFiles files, Path folder) {
    this.files = files;
    this.folder = folder;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (missing <= 0) {
        throw new StreamCorruptedException("the snapshot is longer than its head says");
      }
      int count = (int) Math.min(missing, length - done);
      if (parts == null) {
        head.write(bytes, offset + done, count);
      } else {
        writePart(ByteBuffer.wrap(bytes, offset + done, count));
      }
      done += count;
      missing -= count;
      if (missing == 0) {
        goOn();
      }
    }
  }

  private void writePart(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      unsynced += part.write(bytes);
    }
    if (unsynced >= DirectorySnapshotFiles.MOST_UNSYNCED_BYTES) {
      part.force(false);
      unsynced = 0;
    }
  }

  private void goOn() throws IOException {
    if (head.size() == Integer.BYTES) {
      missing = ByteBuffer.wrap(head.toByteArray()).getInt() - (long) Integer.BYTES;
      return;
    }
    if (parts == null) {
      parts = CheckpointHead.decode(head.toByteArray()).parts().iterator();
      Files.createDirectory(folder.resolve(CheckpointHead.PARTS));
    }
    while (missing == 0 && parts.hasNext()) {
      endPart();
      Part next = parts.next();
      part =
          FileChannel.open(
              next.in(folder), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      missing = next.size();
    }
  }

  private void endPart() throws IOException {
    if (part != null) {
      part.force(true);
      part.close();
    }
  }

  @Override
  public void commit(SnapshotMeta snapshot) throws IOException {
    if (parts == null || missing != 0) {
      throw new StreamCorruptedException("the snapshot is shorter than its head says");
    }
    endPart();
    files.commit(folder, head.toByteArray(), snapshot);
  }

  @Override
  public void close() throws IOException {
    if (part != null) {
      part.close();
    }
    files.endDraft(folder);
  }
}
