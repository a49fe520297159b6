package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.store.BlockStore;
import dev.troupe.frangipani.petal.store.Label;
import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/**
 * A folder that has never had a block: it has only the disk's number, and needs no RocksDB until
 * its first write. The {@link FolderStore} then takes the number and deletes the file, before it
 * acknowledges anything. So a folder that loses its store cannot pass for the same, empty disk.
 */
@InternalApi
public final class UnusedFolder implements BlockStore {
  public static final String FILE = "unused";
  private static final String DRAFT = FILE + ".new";

  private final Path folder;
  private final long disk;
  private long epoch;

  /** Null until the first write. */
  private FolderStore store;

  private UnusedFolder(Path folder, long disk) {
    this.folder = folder;
    this.disk = disk;
  }

  /** A {@link FolderStore} at once, if the folder has anything of one. */
  static BlockStore open(Path folder) throws IOException {
    try {
      Disk.real().createFolders(folder);
      List<Path> own = List.of(folder.resolve(FILE), folder.resolve(DRAFT));
      if (!own.containsAll(Disk.real().list(folder))) {
        return FolderStore.open(folder);
      }
      long disk = disk(folder).orElseGet(() -> new SecureRandom().nextLong());
      // Each time, so that a folder which takes no writes fails at the start.
      note(folder, disk);
      return new UnusedFolder(folder, disk);
    } catch (FileSystemException e) {
      throw new IOException(folder + ": " + e, e);
    }
  }

  /** Empty if the folder has no such file, or a damaged one: it is then another disk. */
  static Optional<Long> disk(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    return Files.exists(file) && Files.size(file) == Label.BYTES
        ? Label.of(Files.readAllBytes(file)).map(Label::disk)
        : Optional.empty();
  }

  private static void note(Path folder, long disk) throws IOException {
    Path draft = folder.resolve(DRAFT);
    try (Disk.DiskFile file = Disk.real().create(draft)) {
      file.write(ByteBuffer.wrap(new Label(disk, 0, 0).bytes()), 0);
      file.sync();
    }
    Disk.real().rename(draft, folder.resolve(FILE));
    Disk.real().syncFolder(folder);
  }

  @Override
  public long disk() {
    return disk;
  }

  @Override
  public long epoch() {
    return store == null ? 0 : store.epoch();
  }

  @Override
  public void enter(long next) {
    epoch = next;
  }

  @Override
  public void scan(KeyRange range, Predicate<Version> visitor) throws IOException {
    if (store != null) {
      store.scan(range, visitor);
    }
  }

  @Override
  public byte[] read(Version version) throws IOException {
    return store == null ? null : store.read(version);
  }

  @Override
  public List<Version> write(Collection<Version> versions) throws IOException {
    if (store == null) {
      store = FolderStore.open(folder);
    }
    if (store.disk() != disk) {
      throw new IOException(folder + " was emptied or replaced while its server ran");
    }
    store.enter(epoch);
    return store.write(versions);
  }

  @Override
  public void tick() throws IOException {
    if (store != null) {
      store.tick();
    }
  }

  @Override
  public long free() throws IOException {
    return store == null ? folder.toFile().getUsableSpace() : store.free();
  }

  @Override
  public long reusable() throws IOException {
    return store == null ? 0 : store.reusable();
  }

  @Override
  public void close() {
    if (store != null) {
      store.close();
    }
  }
}
