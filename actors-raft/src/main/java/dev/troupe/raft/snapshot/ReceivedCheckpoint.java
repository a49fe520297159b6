package dev.troupe.raft.snapshot;

import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.snapshot.CheckpointHead.Part;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Takes the stream of a leader's checkpoint apart into its files, as it arrives.
 *
 * <p>Under load the leader takes its next checkpoint before a large one has arrived. So whole files
 * are kept aside, and the next transfer passes over those that it has too.
 */
final class ReceivedCheckpoint implements SnapshotFiles.Draft {
  private final CheckpointFiles files;
  private final Path folder;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();
  private Iterator<Part> parts;
  private Part current;
  private int checksum;
  private final CRC32C ofPart = new CRC32C();

  /** Null for a part that was kept. */
  private FileChannel part;

  private long unsynced;

  /** Bytes that are missing of all parts. */
  private long left;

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
      } else if (part != null) {
        ofPart.update(bytes, offset + done, count);
        writePart(ByteBuffer.wrap(bytes, offset + done, count));
      }
      done += count;
      missing -= count;
      left -= count;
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
      beginParts(head.toByteArray());
    } else {
      endPart();
    }
    if (parts.hasNext()) {
      beginPart(parts.next());
    }
  }

  private void beginParts(byte[] whole) throws IOException {
    List<Part> all = CheckpointHead.decode(whole).parts();
    files.keepOnly(all);
    Files.createDirectory(folder.resolve(CheckpointHead.PARTS));
    checksum = Crc32c.of(whole, whole.length);
    left = all.stream().mapToLong(Part::size).sum();
    parts = all.iterator();
  }

  private void beginPart(Part next) throws IOException {
    current = next;
    missing = next.size();
    if (Files.exists(files.kept(next))) {
      Files.createLink(next.in(folder), files.kept(next));
    } else {
      ofPart.reset();
      part =
          FileChannel.open(
              next.in(folder), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }
    if (missing == 0) {
      goOn();
    }
  }

  /** Damage shows at the end: a leader checks its own files once it has sent all in vain. */
  private void endPart() throws IOException {
    int found = part == null ? current.checksum() : (int) ofPart.getValue();
    checksum = Crc32c.concat(checksum, found, current.size());
    if (part != null) {
      part.force(true);
      part.close();
      part = null;
      if (found == current.checksum()) {
        Files.createLink(files.kept(current), current.in(folder));
      }
    }
  }

  @Override
  public long skipKnown() throws IOException {
    long skipped = 0;
    while (parts != null && part == null && missing < left) {
      skipped += missing;
      left -= missing;
      missing = 0;
      goOn();
    }
    return skipped;
  }

  @Override
  public int checksum(int ofWritten) {
    return checksum;
  }

  @Override
  public void commit(SnapshotMeta snapshot) throws IOException {
    if (parts == null || missing != 0) {
      throw new StreamCorruptedException("the snapshot is shorter than its head says");
    }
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
