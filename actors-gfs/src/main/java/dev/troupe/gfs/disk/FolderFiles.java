package dev.troupe.gfs.disk;

import dev.troupe.net.FileBytes;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A real folder. Files stay open as long as they are among the last that were used. */
public final class FolderFiles implements ChunkFiles {

  /** A file that is open, and how many threads work with it now. */
  private static final class Open {
    final FileChannel channel;
    int users;
    boolean unwanted;

    Open(FileChannel channel) {
      this.channel = channel;
    }
  }

  /** Keeps others out of a folder. */
  @InternalApi
  public interface Locker {
    /** Fails if the folder is not to be used; else it exists, and the result unlocks it. */
    Closeable lock(Path folder) throws IOException;
  }

  private interface Use<T> {
    T with(FileChannel channel) throws IOException;
  }

  private static final Logger LOGGER = LoggerFactory.getLogger(FolderFiles.class);

  /** Follows a file's name in the key of its second channel, which is for direct writes. */
  private static final String FOR_DIRECT = "/direct";

  private final DirectWrites direct = new DirectWrites();
  private final Path folder;
  private final int maxOpen;
  private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true);

  /** Given back by sockets' threads, which must not wait for the lock or for a file to close. */
  private final Queue<Open> sent = new ConcurrentLinkedQueue<>();

  /** How often the folder was to be synced; one sync serves all who asked before it began. */
  private final AtomicLong namesAsked = new AtomicLong();

  private long namesSynced;

  /** Null if the folder was made at once, and needs no lock. */
  private final Locker locker;

  private Closeable lock;

  private volatile LongSupplier free;
  private volatile LongSupplier freeFiles = () -> Long.MAX_VALUE;

  private FolderFiles(Path folder, int maxOpen, Locker locker) {
    this.locker = locker;
    this.folder = folder;
    this.maxOpen = maxOpen;
    // A FileStore needs a mount point, and a chroot may have none.
    this.free = folder.toFile()::getUsableSpace;
  }

  /** The files of a folder, which is made, durably, if it is not there. */
  public static FolderFiles of(Path folder, int maxOpen) throws IOException {
    makeDurably(folder.toAbsolutePath());
    return new FolderFiles(folder, maxOpen, null);
  }

  /**
   * The files of a folder on a disk that may be broken, or used by another chunkserver. So it is
   * locked when it is first listed or checked, which is tried again, and not here.
   */
  @InternalApi
  public static FolderFiles locked(Path folder, int maxOpen, Locker locker) {
    return new FolderFiles(folder, maxOpen, locker);
  }

  /**
   * A name is durable when the folder above it is synced. That goes for folders that are there,
   * too: whoever made them may not have synced, or was killed before.
   */
  private static void makeDurably(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent == null) {
      return;
    }
    makeDurably(parent);
    boolean missing = !Files.isDirectory(folder);
    if (missing) {
      try {
        Files.createDirectories(folder);
      } catch (FileAlreadyExistsException other) {
        throw new IOException(folder + " is not a folder, so it cannot hold chunks", other);
      }
    }
    try {
      force(parent);
    } catch (IOException failed) {
      if (missing) {
        throw failed;
      }
      // A folder further up may be closed to this user, or on a file system without syncs.
      LOGGER.debug("{} is not synced", parent, failed);
    }
  }

  private static void force(Path folder) throws IOException {
    if (folder.getFileSystem().getSeparator().equals("\\")) {
      return; // Java cannot open a folder on Windows.
    }
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public List<String> list() throws IOException {
    lockOnce();
    return names(Integer.MAX_VALUE).stream().sorted().toList();
  }

  @Override
  public void checkFolder() throws IOException {
    giveBackSent();
    lockOnce();
    names(1);
  }

  private void lockOnce() throws IOException {
    synchronized (open) {
      if (locker != null && lock == null) {
        lock = locker.lock(folder);
        makeDurably(folder.toAbsolutePath());
      }
    }
  }

  /** Whatever has a name counts: a file whose attributes cannot be read must not seem gone. */
  private List<String> names(int max) throws IOException {
    List<String> names = new ArrayList<>();
    // The dot demands the right to enter the folder, which a listing alone does not.
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder.resolve("."))) {
      for (Iterator<Path> next = all.iterator(); names.size() < max && next.hasNext(); ) {
        names.add(next.next().getFileName().toString());
      }
    } catch (DirectoryIteratorException failed) {
      throw failed.getCause();
    }
    return names;
  }

  @Override
  public void create(String name) throws IOException {
    forget(name);
    FileChannel.open(
            folder.resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)
        .close();
  }

  @Override
  public long length(String name) throws IOException {
    try {
      return Files.size(folder.resolve(name));
    } catch (NoSuchFileException gone) {
      throw gone(name);
    }
  }

  @Override
  public void append(String name, long at, byte[] bytes, int count) throws IOException {
    use(
        name,
        channel -> {
          checkEnd(name, at);
          return write(channel, at, ByteBuffer.wrap(bytes, 0, count));
        });
  }

  @Override
  @InternalApi
  public void overwrite(String name, long at, byte[] bytes) throws IOException {
    use(name, channel -> write(channel, at, ByteBuffer.wrap(bytes)));
  }

  private static Void write(FileChannel channel, long at, ByteBuffer rest) throws IOException {
    for (long to = at; rest.hasRemaining(); ) {
      to += channel.write(rest, to);
    }
    return null;
  }

  @Override
  @InternalApi
  public void appendDirectly(String name, long at, byte[] bytes, int count) throws IOException {
    if (!direct.takes(at, count)) {
      append(name, at, bytes, count);
      return;
    }
    checkEnd(name, at);
    try {
      int done = use(name + FOR_DIRECT, channel -> direct.write(channel, at, bytes, count));
      if (done < count) {
        // The JDK would refuse an unaligned rest, and so hide the cause, such as a full disk.
        append(name, at + done, Arrays.copyOfRange(bytes, done, count), count - done);
      }
    } catch (IOException failed) {
      if (ReadErrors.isExcused(failed) || length(name) != at) {
        throw failed;
      }
      append(name, at, bytes, count);
      direct.giveUp(folder, failed);
    }
  }

  /** Asked by name: a file that was deleted meanwhile could still be written to. */
  private void checkEnd(String name, long at) throws IOException {
    long length = length(name);
    if (length != at) {
      throw new DamagedException(name + " has " + length + " bytes in the place of " + at);
    }
  }

  @Override
  public byte[] read(String name, long offset, int count) throws IOException {
    return use(
        name,
        channel -> {
          ByteBuffer into = ByteBuffer.allocate(count);
          while (into.hasRemaining() && channel.read(into, offset + into.position()) >= 0) {}
          return into.hasRemaining() ? Arrays.copyOf(into.array(), into.position()) : into.array();
        });
  }

  @Override
  @InternalApi
  public Optional<FileBytes> cache(String name, long offset, int count) {
    if (!CachedBytes.pays(count)) {
      return Optional.empty();
    }
    CachedBytes bytes = null;
    try {
      Open file = take(name);
      bytes = new CachedBytes(file.channel, offset, count, () -> sent.add(file));
      if (use(CachedBytes.NOWHERE, bytes::load)) {
        return Optional.of(bytes);
      }
    } catch (IOException failed) {
      LOGGER.debug("{} is read the usual way", name, failed);
    }
    if (bytes != null) {
      bytes.close();
    }
    return Optional.empty();
  }

  @Override
  @InternalApi
  public Optional<Path> path() {
    return Optional.of(folder.toAbsolutePath());
  }

  @Override
  public void truncate(String name, long length) throws IOException {
    use(name, channel -> channel.truncate(length));
  }

  @Override
  public void sync(String name) throws IOException {
    use(
        name,
        channel -> {
          channel.force(false);
          return null;
        });
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Path target = folder.resolve(to);
    if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
      Files.delete(target); // No rename puts a file in the place of a folder, even an empty one.
    }
    Files.move(folder.resolve(from), target, StandardCopyOption.ATOMIC_MOVE);
    // Afterwards, or a reader could open the old file again, and leave it open under the name.
    forget(from);
    forget(to);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
    forget(name);
  }

  @Override
  public void syncFolder() throws IOException {
    long mine = namesAsked.incrementAndGet();
    synchronized (namesAsked) {
      if (mine <= namesSynced) {
        return; // another's sync, which began later, has done it
      }
      long all = namesAsked.get();
      force(folder);
      namesSynced = all;
    }
  }

  @Override
  public long free() throws IOException {
    return free.getAsLong();
  }

  @Override
  @InternalApi
  public long freeFiles() {
    return freeFiles.getAsLong();
  }

  /** Lets a node's budget say how many bytes and files the disk has left. */
  @InternalApi
  public void measureBy(LongSupplier bytes, LongSupplier files) {
    free = bytes;
    freeFiles = files;
  }

  @Override
  public void close() {
    giveBackSent();
    synchronized (open) {
      List.copyOf(open.keySet()).forEach(this::forget);
      unlock();
    }
  }

  private void unlock() {
    try {
      if (lock != null) {
        lock.close();
      }
    } catch (IOException failed) {
      LOGGER.debug("The lock of {} may not be released", folder, failed);
    }
    lock = null;
  }

  private <T> T use(String name, Use<T> use) throws IOException {
    Open file = take(name);
    try {
      return use.with(file.channel);
    } finally {
      giveBack(file);
    }
  }

  private void giveBackSent() {
    for (Open file = sent.poll(); file != null; file = sent.poll()) {
      try {
        giveBack(file);
      } catch (IOException failed) {
        LOGGER.debug("A replaced or deleted file of {} may not be closed", folder, failed);
      }
    }
  }

  private Open take(String name) throws IOException {
    giveBackSent();
    synchronized (open) {
      Open file = open.get(name);
      if (file == null || !file.channel.isOpen()) {
        file = new Open(openChannel(name));
        open.put(name, file);
      }
      file.users++;
      closeOldest();
      return file;
    }
  }

  private FileChannel openChannel(String name) throws IOException {
    if (name.endsWith(FOR_DIRECT)) {
      return DirectWrites.open(
          folder.resolve(name.substring(0, name.length() - FOR_DIRECT.length())));
    }
    try {
      return FileChannel.open(
          folder.resolve(name), StandardOpenOption.READ, StandardOpenOption.WRITE);
    } catch (NoSuchFileException gone) {
      throw gone(name);
    }
  }

  private static DamagedException gone(String name) {
    return new DamagedException(name + " is gone");
  }

  private void giveBack(Open file) throws IOException {
    synchronized (open) {
      file.users--;
      if (file.unwanted && file.users == 0) {
        file.channel.close();
      }
    }
  }

  private void closeOldest() throws IOException {
    Iterator<Open> oldest = open.values().iterator();
    while (open.size() > maxOpen && oldest.hasNext()) {
      Open file = oldest.next();
      if (file.users == 0) {
        oldest.remove();
        file.channel.close();
      }
    }
  }

  /** The next who uses the name opens the file anew. */
  private void forget(String name) {
    forgetChannel(name);
    forgetChannel(name + FOR_DIRECT);
  }

  private void forgetChannel(String key) {
    synchronized (open) {
      Open file = open.remove(key);
      if (file == null) {
        return;
      }
      file.unwanted = true;
      if (file.users == 0) {
        try {
          file.channel.close();
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        }
      }
    }
  }
}
