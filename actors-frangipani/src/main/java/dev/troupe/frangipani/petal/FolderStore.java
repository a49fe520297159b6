package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.store.BlockStore;
import dev.troupe.frangipani.petal.store.Header;
import dev.troupe.frangipani.petal.store.Inspection;
import dev.troupe.frangipani.petal.store.Label;
import dev.troupe.frangipani.petal.store.LabelFile;
import dev.troupe.frangipani.petal.store.PhysicalMap;
import dev.troupe.frangipani.petal.store.PhysicalMap.Access;
import dev.troupe.frangipani.petal.store.PhysicalMap.Batch;
import dev.troupe.frangipani.petal.store.Row;
import dev.troupe.frangipani.petal.store.SlotFile;
import dev.troupe.journal.Disk;
import dev.troupe.journal.rocks.NativeLibrary;
import dev.troupe.journal.rocks.RocksRecovery;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks in a folder. RocksDB has the paper's physical map, and the short blocks. Long blocks are
 * in slots of one file, where no compaction copies them. A slot is never overwritten while the map
 * names it, so a crash tears no block.
 */
@InternalApi
public final class FolderStore implements BlockStore {
  private static final Logger LOG = LoggerFactory.getLogger(FolderStore.class);
  private static final int SHORT_BYTES = 16 << 10;

  /** An operator makes this file to have the store forget its epoch. */
  public static final String ACCEPT_OLDER_MAP = "accept-older-map";

  private final Path folder;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private PhysicalMap map;
  private SlotFile slots;
  private LabelFile labelFile;
  private Header header;
  private long epoch;

  /** What the file {@code label} has durably. */
  private Label synced;

  private FolderStore(Path folder) {
    this.folder = folder;
  }

  /**
   * Makes the folder if it is not there. A folder that lacks writes is refused, and left as it is.
   */
  public static FolderStore open(Path folder) throws IOException {
    return open(folder, FileChannel::read);
  }

  /** The same, but a folder that has never had a block opens RocksDB only at its first write. */
  public static BlockStore openAtFirstUse(Path folder) throws IOException {
    return UnusedFolder.open(folder);
  }

  public static FolderStore open(Path folder, SlotFile.Reader reader) throws IOException {
    FolderStore store = new FolderStore(folder);
    try {
      Disk.real().createFolders(folder);
      NativeLibrary.load(folder);
      Path map = folder.resolve(PhysicalMap.NAME);
      Inspection found =
          RocksRecovery.checkWithoutTornManifest(map, () -> new Inspection(folder, reader));
      RocksRecovery.setAsideBadRecords(map);
      store.load(found, reader);
      return store;
    } catch (RocksDBException | IOException e) {
      store.close();
      throw e instanceof RocksDBException ofMap ? store.failureOfMap(ofMap) : store.failure(e);
    }
  }

  private <T extends AutoCloseable> T own(T resource) {
    resources.push(resource);
    return resource;
  }

  /** A crash may come between any two steps. So a new folder, too, begins without labels. */
  private void load(Inspection found, SlotFile.Reader reader) throws RocksDBException, IOException {
    Access access = found.header.isEmpty() ? Access.CREATE : Access.WRITE;
    map = own(new PhysicalMap(folder, access, found.dropsBadTail));
    if (!map.header().equals(found.header)) {
      throw new IOException("the map has changed while it was opened");
    }
    slots = own(new SlotFile(folder, reader, found.taken));
    labelFile = own(new LabelFile(folder));
    Disk.real().syncFolder(folder);
    Disk.real().syncFolder(folder.toAbsolutePath().getParent());
    long newDisk = UnusedFolder.disk(folder).orElseGet(() -> new SecureRandom().nextLong());
    header = found.header.orElseGet(() -> Header.unlabelled(newDisk));
    epoch = Files.exists(folder.resolve(ACCEPT_OLDER_MAP)) ? 0 : header.epoch();
    long digest = found.digest;
    try (Batch batch = map.batch()) {
      digest += found.labelSlot.vacate(slots, batch);
      batch.commit(header);
    }
    slots.extend();
    syncLabels();
    slots.sync();
    try (Batch batch = map.batch()) {
      commit(batch, digest);
    }
    syncLabels();
    slots.shrink();
    Files.deleteIfExists(folder.resolve(Inspection.VERIFY));
    Files.deleteIfExists(folder.resolve(Inspection.ACCEPT_LOSS));
    Files.deleteIfExists(folder.resolve(ACCEPT_OLDER_MAP));
    Files.deleteIfExists(folder.resolve(UnusedFolder.FILE));
    Disk.real().syncFolder(folder);
  }

  @Override
  public long disk() {
    return header.label().disk();
  }

  @Override
  public long epoch() {
    return header.epoch();
  }

  @Override
  public void enter(long next) {
    epoch = next;
  }

  @Override
  public void scan(KeyRange range, Predicate<Version> visitor) throws IOException {
    try {
      map.rows(range, (key, row) -> visitor.test(row.at(key)));
    } catch (RocksDBException e) {
      throw failureOfMap(e);
    }
  }

  @Override
  public byte[] read(Version version) throws IOException {
    try {
      Row row = map.row(version.key());
      if (row == null || row.stamp() != version.stamp()) {
        return null;
      }
      byte[] bytes =
          row.hasSlot() ? slots.read(row.slot(), row.length()) : shortBlock(version.key());
      return bytes != null && Row.checksum(bytes) == row.checksum() ? bytes : null;
    } catch (RocksDBException e) {
      throw failureOfMap(e);
    }
  }

  private byte[] shortBlock(BlockKey key) throws RocksDBException {
    try {
      return map.shortBlock(key);
    } catch (RocksDBException e) {
      if (!PhysicalMap.isDamage(e)) {
        throw e;
      }
      LOG.warn("A block in {} cannot be read: {}", folder, e.getMessage());
      return null;
    }
  }

  @Override
  public List<Version> write(Collection<Version> versions) throws IOException {
    List<Version> replaced = new ArrayList<>();
    List<Integer> freed = new ArrayList<>();
    try (Batch batch = map.batch()) {
      long digest = header.digest();
      for (Version version : versions) {
        Row old = map.row(version.key());
        if (old != null) {
          replaced.add(old.at(version.key()));
          digest -= old.digest();
          release(batch, version, old, freed);
        }
        digest += add(batch, version);
      }
      if (versions.stream().anyMatch(FolderStore::isLong)) {
        // Also if the commit fails: it may be in the log, and no later label may deny its slots.
        header = new Header(header.format(), header.label().afterSlots(), header.digest(), epoch);
        slots.write(header.label());
        slots.sync();
      }
      commit(batch, digest);
    } catch (RocksDBException e) {
      throw failureOfMap(e);
    }
    freed.forEach(slots::free);
    slots.shrink();
    return replaced;
  }

  private static boolean hasBytes(Version version) {
    return !version.isRemoval() && version.bytes() != null;
  }

  private static boolean isLong(Version version) {
    return hasBytes(version) && version.bytes().length > SHORT_BYTES;
  }

  /** A bad slot stays taken, which also keeps its sector from the machine's other files. */
  private void release(Batch batch, Version next, Row old, List<Integer> freed)
      throws RocksDBException {
    if (old.hasSlot() && slots.isBad(old.slot())) {
      batch.putBadSlot(old.slot());
    } else if (old.hasSlot()) {
      freed.add(old.slot());
    } else if (!hasBytes(next) || isLong(next)) {
      batch.removeShortBlock(next.key());
    }
  }

  /** Returns the digest of the new row. */
  private long add(Batch batch, Version version) throws RocksDBException, IOException {
    if (version.isRemoval()) {
      batch.remove(version.key());
      return 0;
    }
    int checksum = hasBytes(version) ? Row.checksum(version.bytes()) : 0;
    int slot = isLong(version) ? slots.write(version.bytes()) : Row.NO_SLOT;
    if (hasBytes(version) && !isLong(version)) {
      batch.putShortBlock(version.key(), version.bytes());
    }
    Row row = new Row(version.stamp(), version.length(), checksum, slot);
    batch.put(version.key(), row);
    return row.digest();
  }

  /**
   * The label is synced at the next tick, as a second sync would double the time of a small write.
   * Until then it outlasts the process, but not the machine.
   */
  private void commit(Batch batch, long digest) throws RocksDBException, IOException {
    Header next = new Header(Header.FORMAT, header.label().afterCommit(), digest, epoch);
    batch.commit(next);
    header = next;
    labelFile.write(header.label());
  }

  @Override
  public void tick() throws IOException {
    if (!header.label().equals(synced)) {
      syncLabels();
    }
  }

  /** The label among the slots becomes durable with the next of them. */
  private void syncLabels() throws IOException {
    slots.write(header.label());
    labelFile.write(header.label());
    labelFile.sync();
    synced = header.label();
  }

  /** Free slots are of no use to the map, so they count for less on a disk that is nearly full. */
  @Override
  public long free() throws IOException {
    long usable = folder.toFile().getUsableSpace();
    return usable + Math.min(slots.freeBytes(), Math.max(0, usable - (48 << 20)) * 256);
  }

  @Override
  public long reusable() throws IOException {
    return slots.freeBytes();
  }

  /** A table that no compaction can read would otherwise fail the store after each opening. */
  private IOException failureOfMap(RocksDBException cause) {
    if (PhysicalMap.isDamage(cause)) {
      try {
        Files.write(folder.resolve(Inspection.VERIFY), new byte[0]);
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
    }
    return failure(cause);
  }

  /** The JDK says "permission denied" and the like by the exception's class alone. */
  private IOException failure(Exception cause) {
    String why = cause instanceof FileSystemException ? cause.toString() : cause.getMessage();
    return new IOException(folder + ": " + why, cause);
  }

  @Override
  public void close() {
    if (synced != null && !resources.isEmpty()) {
      resources.push(this::tick);
    }
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception e) {
        LOG.warn("{} was not closed in order", folder, e);
      }
    }
  }
}
