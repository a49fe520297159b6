package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.ops.KnownCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A folder with the latest backup of each service: {@code store.bak}, {@code craq.gz}, {@code
 * aurora.db.gz}, {@code gfs} and {@code frangipani}. Its file {@code troupe-backup} is its lock,
 * and has the name of its snapshots, so that a backup finds the one that a killed one has left.
 */
@InternalApi
public final class BackupFolder implements Closeable {
  static final String SNAPSHOT_PREFIX = "troupe-backup-";

  private static final String MARK = "troupe-backup";
  private static final Duration FRANGIPANI_LIMIT = Duration.ofSeconds(60);

  /** What a backup can hold. */
  public enum Service {
    GFS("gfs", "files"),
    FRANGIPANI("frangipani", "files"),
    STORE("store.bak", "keys"),
    CRAQ("craq.gz", "items"),
    AURORA("aurora.db.gz", "pages");

    private final String file;
    private final String things;

    Service(String file, String things) {
      this.file = file;
      this.things = things;
    }

    /** Its file or folder in the folder of a backup. */
    public Path in(Path folder) {
      return folder.resolve(file);
    }

    /** What a report counts. */
    public String things() {
      return things;
    }

    /** The role of its nodes. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Of one file system, or of another service, whose items or pages count as files.
   *
   * @param taken when its snapshot was
   * @param bytes of all files
   * @param copied bytes that this run has written
   */
  public record Report(Instant taken, long files, long bytes, long copied) {}

  private final Path folder;
  private final FileChannel mark;
  private final Screen screen;

  private BackupFolder(Path folder, FileChannel mark, boolean shared, Screen screen)
      throws IOException {
    this.folder = folder;
    this.mark = mark;
    this.screen = screen;
    if (!lock(mark, shared)) {
      mark.close();
      throw new CommandFailure(ExitCode.FAILED, "another command is using " + folder);
    }
  }

  private static boolean lock(FileChannel mark, boolean shared) throws IOException {
    try {
      return mark.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException inThisProcess) {
      return false;
    }
  }

  /** Opens the folder of earlier backups, or makes one of a new or empty folder. */
  public static BackupFolder toWrite(Path folder, Screen screen) throws IOException {
    if (!Files.exists(folder.resolve(MARK))) {
      if (Files.exists(folder) && !isEmptyFolder(folder)) {
        throw CommandFailure.usage(folder + " is neither an empty folder nor one of a backup");
      }
      Files.createDirectories(folder);
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      GzipFile.sync(folder.toRealPath().getParent());
    }
    FileChannel mark =
        FileChannel.open(
            folder.resolve(MARK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    return new BackupFolder(folder, mark, /* shared= */ false, screen);
  }

  private static boolean isEmptyFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (Stream<Path> inside = Files.list(folder)) {
      return inside.allMatch(file -> file.endsWith("lost+found"));
    }
  }

  public static BackupFolder toRead(Path folder, Screen screen) throws IOException {
    if (!Files.exists(folder.resolve(MARK))) {
      throw CommandFailure.usage(folder + " is not the folder of a backup");
    }
    FileChannel mark = FileChannel.open(folder.resolve(MARK));
    return new BackupFolder(folder, mark, /* shared= */ true, screen);
  }

  /** The file that {@link Backup} writes and {@link Restore} reads. */
  public Path storeFile() {
    return Service.STORE.in(folder);
  }

  public boolean has(Service service) {
    return service == Service.STORE ? Files.exists(storeFile()) : part(service).exists();
  }

  /** Brings the backup of a service up to date. */
  public Report save(Service service, KnownCluster cluster) throws IOException {
    Report report = part(service).save(cluster);
    GzipFile.sync(folder);
    return report;
  }

  /** It uses the locked channel, since closing another one of the file would end the lock. */
  private String snapshotName() throws IOException {
    ByteBuffer name = ByteBuffer.allocate(16);
    if (mark.read(name, 0) < name.capacity()) {
      String drawn = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
      mark.write(name.clear().put(drawn.getBytes(UTF_8)).flip(), 0);
      mark.force(true);
    }
    return SNAPSHOT_PREFIX + new String(name.array(), UTF_8);
  }

  /**
   * Reads the backup of a service.
   *
   * @throws CommandFailure if it is damaged
   */
  public Report check(Service service) {
    return part(service).check();
  }

  /** Throws a {@link CommandFailure} if a restore would meet data that are there. */
  public void requireFree(Service service, KnownCluster cluster) throws IOException {
    part(service).requireFree(cluster);
  }

  /** Writes the backup of a service; with {@code resume}, data that are there stay. */
  public Report restore(Service service, KnownCluster cluster, boolean resume) throws IOException {
    return part(service).restore(cluster, resume);
  }

  private ServiceBackup part(Service service) {
    return switch (service) {
      case GFS -> new OfFiles(service, it -> new GfsBackup(GfsConnection.open(it)));
      case FRANGIPANI ->
          new OfFiles(
              service,
              it -> new FrangipaniBackup(new FsConnection(it, Optional.empty(), FRANGIPANI_LIMIT)));
      case CRAQ -> new ItemBackup(service.in(folder), screen);
      case AURORA -> new DatabaseBackup(service.in(folder), screen);
      case STORE -> throw new IllegalArgumentException("Backup and Restore copy the store");
    };
  }

  /** A file system, which is copied from a snapshot. */
  private final class OfFiles implements ServiceBackup {
    private final Service service;
    private final Function<KnownCluster, FileService> connect;
    private final FileBackup files;

    OfFiles(Service service, Function<KnownCluster, FileService> connect) {
      this.service = service;
      this.connect = connect;
      this.files = new FileBackup(service.in(folder), screen);
    }

    @Override
    public boolean exists() {
      return files.exists();
    }

    @Override
    public Report save(KnownCluster cluster) throws IOException {
      String snapshot = snapshotName();
      FileService live = connect.apply(cluster);
      Closeable taken = () -> live.deleteSnapshot(snapshot);
      try (live;
          taken) {
        return files.save(live, snapshot);
      }
    }

    @Override
    public Report check() {
      return files.check();
    }

    @Override
    public void requireFree(KnownCluster cluster) throws IOException {
      try (FileService live = connect.apply(cluster)) {
        files.requireFree(live, service.toString());
      }
    }

    @Override
    public Report restore(KnownCluster cluster, boolean resume) throws IOException {
      try (FileService live = connect.apply(cluster)) {
        return files.restore(live, resume);
      }
    }
  }

  @Override
  public void close() throws IOException {
    screen.clear();
    mark.close();
  }
}
