package dev.troupe.raft.snapshot;

import dev.troupe.journal.Disk;
import dev.troupe.journal.disk.OpenFolder;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.snapshot.CheckpointHead.Part;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The snapshots of a {@code DiskStateMachine}: a folder for each, read and received as if it were
 * one file (see {@link CheckpointHead}). A folder gets its name when all of it is on disk.
 */
public final class CheckpointFiles implements SnapshotFiles {
  private static final String SUFFIX = ".checkpoint";
  private static final String DRAFT = ".draft";
  private static final String KEPT = "received";

  /** Damage was seen: the next start of the member reads every file. */
  public volatile boolean suspect;

  private final Path dir;
  private final AtomicLong drafts = new AtomicLong();
  private final Set<Path> openDrafts = ConcurrentHashMap.newKeySet();
  private volatile Layout lastRead;

  /** The files of a snapshot, by the offset at which each begins in its stream. */
  private record Layout(Path folder, NavigableMap<Long, Path> files) {}

  public CheckpointFiles(Path dir) {
    this.dir = dir;
  }

  public Path folder(SnapshotMeta snapshot) {
    return dir.resolve(SnapshotFiles.name(snapshot) + SUFFIX);
  }

  /** The folder in which the machine works, emptied. */
  public Path emptyState() throws IOException {
    Path state = dir.resolve("state");
    Disk.real().createFolders(dir);
    OpenFolder.close(dir);
    deleteLeftovers();
    delete(state);
    return Files.createDirectory(state);
  }

  /** Where a part that was received whole waits for the next transfer. */
  Path kept(Part part) {
    return dir.resolve(KEPT)
        .resolve(part.name() + "-" + part.size() + "-" + Integer.toHexString(part.checksum()));
  }

  public void keepOnly(List<Part> parts) throws IOException {
    Set<Path> wanted = parts.stream().map(this::kept).collect(Collectors.toSet());
    for (Path file : Disk.real().list(Files.createDirectories(dir.resolve(KEPT)))) {
      if (!wanted.contains(file)) {
        delete(file);
      }
    }
  }

  /** Drafts that a crash has left. */
  private void deleteLeftovers() throws IOException {
    for (Path other : Disk.real().list(dir)) {
      if (other.getFileName().toString().matches("\\d+\\" + DRAFT) && !openDrafts.contains(other)) {
        delete(other);
      }
    }
  }

  /** An empty folder. */
  public Path beginDraft() throws IOException {
    Disk.real().createFolders(dir);
    OpenFolder.close(dir);
    deleteLeftovers();
    Path draft = dir.resolve(drafts.incrementAndGet() + DRAFT);
    openDrafts.add(draft);
    return Files.createDirectory(draft);
  }

  /** The parts must be synced. */
  public void commit(Path draft, byte[] head, SnapshotMeta snapshot) throws IOException {
    sync(Files.write(draft.resolve(CheckpointHead.FILE), head));
    sync(draft.resolve(CheckpointHead.PARTS));
    sync(draft);
    if (!Files.exists(folder(snapshot))) { // else the same one was received before
      Files.move(draft, folder(snapshot), StandardCopyOption.ATOMIC_MOVE);
    }
    sync(dir);
  }

  public void endDraft(Path draft) throws IOException {
    openDrafts.remove(draft);
    delete(draft);
  }

  @Override
  public Draft draft(String purpose) throws IOException {
    return new ReceivedCheckpoint(this, beginDraft());
  }

  @Override
  public InputStream open(SnapshotMeta snapshot) {
    return new InputStream() {
      private long at;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        byte[] bytes = CheckpointFiles.this.read(snapshot, at, length);
        System.arraycopy(bytes, 0, into, offset, bytes.length);
        at += bytes.length;
        return bytes.length == 0 && length > 0 ? -1 : bytes.length;
      }
    };
  }

  @Override
  public byte[] read(SnapshotMeta snapshot, long offset, int length) throws IOException {
    NavigableMap<Long, Path> files = layout(folder(snapshot)).files();
    ByteBuffer buffer = ByteBuffer.allocate(length);
    for (int read = 0; read >= 0 && buffer.hasRemaining(); ) {
      long at = offset + buffer.position();
      Map.Entry<Long, Path> file = files.floorEntry(at);
      try (FileChannel channel = FileChannel.open(file.getValue())) {
        read = channel.read(buffer, at - file.getKey());
      }
    }
    return buffer.hasRemaining()
        ? Arrays.copyOf(buffer.array(), buffer.position())
        : buffer.array();
  }

  private Layout layout(Path folder) throws IOException {
    Layout known = lastRead;
    if (known != null && known.folder().equals(folder)) {
      return known;
    }
    NavigableMap<Long, Path> files = new TreeMap<>(Map.of(0L, folder.resolve(CheckpointHead.FILE)));
    long at = Files.size(files.get(0L));
    for (Part part : CheckpointHead.of(folder).parts()) {
      files.put(at, part.in(folder));
      at += part.size();
    }
    Layout layout = new Layout(folder, files);
    lastRead = layout;
    return layout;
  }

  @Override
  public void deleteBefore(long index) throws IOException {
    String first = String.format(Locale.ROOT, "%020d", index);
    for (Path folder : Disk.real().list(dir)) {
      String name = folder.getFileName().toString();
      if (name.matches("\\d{20}-\\d+-[0-9a-f]{8}\\" + SUFFIX) && name.compareTo(first) < 0) {
        delete(folder);
      }
    }
  }

  @Override
  public boolean isThere() {
    return Files.isDirectory(dir);
  }

  @Override
  public String where(SnapshotMeta snapshot) {
    return folder(snapshot).toAbsolutePath().toString();
  }

  public static void sync(Path fileOrFolder) throws IOException {
    if (Files.isDirectory(fileOrFolder)) {
      Disk.real().syncFolder(fileOrFolder);
      return;
    }
    // Windows syncs only a file that is open for writing.
    var mode = Files.isWritable(fileOrFolder) ? StandardOpenOption.WRITE : StandardOpenOption.READ;
    try (FileChannel channel = FileChannel.open(fileOrFolder, mode)) {
      channel.force(true);
    }
  }

  private static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path below : Disk.real().list(path)) {
        delete(below);
      }
    }
    Files.deleteIfExists(path);
  }
}
