package dev.troupe.journal.disk;

import dev.troupe.journal.JournalLockedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a second opener out of a data folder. The operating system drops it when a process dies.
 *
 * <p>POSIX also drops it when the process closes any other descriptor of the file. So a second
 * opener in this JVM is refused before it opens one.
 */
public final class FolderLock implements AutoCloseable {
  /** The locked files of this class loader, whatever path leads to them. */
  private static final Set<Object> HELD = new HashSet<>();

  /** Channels to files that another class loader has locked; kept open, for the next try. */
  private static final Map<Object, FileChannel> REFUSED = new HashMap<>();

  private final Path file;
  private final Object key;
  private final FileChannel channel;

  /** Whether the file was made for an opening that has not succeeded. */
  private boolean provisional;

  private boolean released;

  private FolderLock(Path file, Object key, FileChannel channel, boolean provisional) {
    this.file = file;
    this.key = key;
    this.channel = channel;
    this.provisional = provisional;
  }

  /**
   * Locks the folder, which exists. Without {@link #sign} that leaves no trace.
   *
   * @throws JournalLockedException if somebody has it; names the folder and, if known, the process
   */
  public static synchronized FolderLock take(Path folder) throws IOException {
    Path file = folder.resolve("lock");
    boolean made = file.toFile().createNewFile();
    Object key = keyOf(file);
    if (HELD.contains(key)) {
      throw inUseHere(folder);
    }
    FileChannel kept = REFUSED.remove(key);
    FileChannel channel = kept != null ? kept : FileChannel.open(file, StandardOpenOption.WRITE);
    try {
      // A refused opener may have deleted its provisional file meanwhile.
      if (channel.tryLock() == null || !key.equals(keyOf(file))) {
        throw new JournalLockedException(
            "the data folder " + folder + " is in use by process " + holder(file));
      }
      HELD.add(key);
      return new FolderLock(file, key, channel, made);
    } catch (OverlappingFileLockException e) {
      REFUSED.put(key, channel);
      throw inUseHere(folder);
    } catch (IOException | JournalLockedException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Locks a folder for another module of Troupe, and makes it if need be.
   *
   * @throws JournalLockedException if somebody has it
   */
  public static FolderLock hold(Path folder) throws IOException {
    FolderLock lock = take(Files.createDirectories(folder));
    lock.sign();
    return lock;
  }

  private static Object keyOf(Path file) throws IOException {
    Object inode = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    return inode != null ? inode : file.toRealPath();
  }

  private static JournalLockedException inUseHere(Path folder) {
    return new JournalLockedException(
        "the data folder " + folder + " is in use by another ActorSystem of this process");
  }

  /** Writes the process id into the file, for the message of the next opener. */
  public void sign() {
    provisional = false;
    byte[] pid = Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.UTF_8);
    try {
      channel.write(ByteBuffer.wrap(pid), 0);
      channel.truncate(pid.length);
    } catch (IOException e) {
      JournalLog.lockUnsigned(file, e);
    }
  }

  private static String holder(Path file) {
    try {
      String pid = Files.readString(file).strip();
      return pid.isEmpty() ? "(unknown)" : pid;
    } catch (IOException e) {
      return "(unknown: " + e.getMessage() + ")";
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (FolderLock.class) {
      if (released) {
        return;
      }
      released = true;
      HELD.remove(key);
      try (channel) {
        if (provisional) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
