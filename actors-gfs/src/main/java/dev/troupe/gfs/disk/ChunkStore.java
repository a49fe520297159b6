package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All replicas on the disk of a chunkserver. Every method blocks. */
public final class ChunkStore implements AutoCloseable {
  /** The most bytes that are appended to a replica at once. */
  public static final int BATCH = 8 << 20;

  static final String DATA = ".chunk";
  static final String LOG = ".sums";

  /** Before the names of files that are written anew. */
  static final String NEW = "new-";

  /** So many replicas do not all have bad sectors. */
  private static final int SEVERAL = 4;

  private static final String COPY = "copy-";
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}\\.(chunk|sums)");
  private static final Logger LOGGER = LoggerFactory.getLogger(ChunkStore.class);

  private final ChunkFiles files;
  private final boolean sync;

  /**
   * @param sync whether bytes are durable before they count as appended; else they are in the
   *     operating system's memory, and survive the end of this process but no loss of power
   */
  public ChunkStore(ChunkFiles files, boolean sync) {
    this.files = files;
    this.sync = sync;
  }

  /**
   * Finds all replicas, damaged ones too.
   *
   * @throws IOException only for a failure that is not one replica's
   */
  public List<StoredReplica> open() throws IOException {
    TreeSet<String> names = new TreeSet<>();
    List<String> all = files.list();
    for (String file : all) {
      if (file.startsWith(COPY) || file.startsWith(NEW)) {
        deleteLeftover(file);
      } else if (NAME.matcher(file).matches()) {
        names.add(file.substring(0, file.indexOf('.')));
      }
    }
    List<StoredReplica> found = new ArrayList<>();
    for (String name : names) {
      if (Collections.binarySearch(all, name + DATA) < 0) {
        files.create(name + DATA);
      }
      load(name, found);
    }
    if (found.size() >= SEVERAL && found.stream().allMatch(StoredReplica::isUnreadable)) {
      throw new IOException(
          "none of the "
              + found.size()
              + " replicas can be read, so check the disk and who owns the files: "
              + found.get(0).damage());
    }
    // The process before may have been killed between making a name and syncing it.
    files.syncFolder();
    found.stream().filter(replica -> replica.damage() != null).forEach(StoredReplica::logDamage);
    return found;
  }

  private void deleteLeftover(String file) {
    try {
      files.delete(file);
    } catch (IOException failed) {
      LOGGER.warn("{} is not needed, and cannot be deleted: {}", file, failed.toString());
    }
  }

  private void load(String name, List<StoredReplica> found) throws IOException {
    long handle = Long.parseUnsignedLong(name, 16);
    StoredReplica replica = StoredReplica.load(files, name, handle, sync, BATCH);
    boolean noLog = replica.damage() != null && !replica.isUnreadable() && replica.version() == 0;
    if (noLog && files.length(name + DATA) == 0) {
      // Its making was cut short, so nobody was told of it.
      replica.delete();
      return;
    }
    found.add(replica);
  }

  /**
   * Reads a replica again if it {@link StoredReplica#isUnreadable was unreadable}.
   *
   * @return the replica as it is now, which may be good again
   */
  public StoredReplica readAgain(StoredReplica replica) throws IOException {
    if (!replica.isUnreadable()) {
      return replica;
    }
    StoredReplica now = replica;
    if (replica.version() == 0) {
      files.syncFolder(); // The files may be those of a copy whose adoption has failed.
      now = StoredReplica.load(files, name(replica.handle()), replica.handle(), sync, BATCH);
    } else {
      replica.verifyAgain();
    }
    if (now.damage() == null) {
      LOGGER.info("Replica {} can be read again", name(now.handle()));
    }
    return now;
  }

  /** Makes an empty replica, durably. */
  public StoredReplica create(long handle, long version) throws IOException {
    StoredReplica made = StoredReplica.create(files, name(handle), handle, version, sync);
    files.syncFolder();
    return made;
  }

  /** Begins a copy, which is no replica before it is {@link #adopt adopted}. */
  public StoredReplica beginCopy(long handle) throws IOException {
    return StoredReplica.create(files, COPY + name(handle), handle, 0, false);
  }

  /** Makes a copy the replica of its chunk, durably and in the place of an older one. */
  public StoredReplica adopt(StoredReplica copy, long version) throws IOException {
    copy.takeVersion(version);
    copy.becomeReplica(name(copy.handle()), sync);
    files.syncFolder();
    return copy;
  }

  /** Removes a replica, durably, or a copy that is not needed. */
  public void delete(StoredReplica replica) throws IOException {
    replica.delete();
    files.syncFolder();
  }

  /** Fails if the folder as a whole cannot be read, but not for a lack in this process. */
  public void checkFolder() throws IOException {
    try {
      files.checkFolder();
    } catch (IOException failed) {
      if (!ReadErrors.isExcused(failed)) {
        throw failed;
      }
    }
  }

  /** How many bytes the disk has left. */
  public long free() throws IOException {
    return files.free();
  }

  @Override
  public void close() {
    files.close();
  }

  private static String name(long handle) {
    return String.format(Locale.ROOT, "%016x", handle);
  }
}
