package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Manifest.Part;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.users.UsersClient;
import dev.troupe.shards.StoreNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An open folder of backups, which has their {@link Generations}. Its file {@code troupe-backup} is
 * its lock, and has the name of its snapshots, so that a backup finds the one that a killed one has
 * left.
 */
public final class BackupFolder implements Closeable {
  public static final String SNAPSHOT_PREFIX = "troupe-backup-";

  private static final String MARK = "troupe-backup";
  private static final String SUCCESSORS = "restored-into";

  /** What a backup can hold. */
  public record Service(String role, ServiceSpec.Backup spec) implements Comparable<Service> {
    /** The users are no role, so no service declares them. */
    static final Service USERS =
        new Service(UsersClient.NAME, UserBackup.class.getAnnotation(ServiceSpec.Backup.class));

    /** The file systems come first. */
    public static final List<Service> ALL =
        Stream.concat(
                ServiceSpecs.all()
                    .flatMap(
                        it -> Stream.of(it.backup()).map(part -> new Service(it.role(), part))),
                Stream.of(USERS))
            .sorted(Comparator.comparing(it -> !it.hasPieces()))
            .toList();

    public boolean isStore() {
      return role.equals(StoreNode.ROLE);
    }

    @Override
    public int compareTo(Service other) {
      return ALL.indexOf(this) - ALL.indexOf(other);
    }

    /** Calls the constructor of its class that takes these arguments. */
    <T> T create(Class<T> kind, Object... arguments) {
      try {
        for (var constructor : ServiceSpecs.type(spec.by()).getDeclaredConstructors()) {
          if (constructor.getParameterCount() == arguments.length) {
            constructor.setAccessible(true);
            return kind.cast(constructor.newInstance(arguments));
          }
        }
        throw new NoSuchMethodException(spec.by());
      } catch (ReflectiveOperationException e) {
        throw e.getCause() instanceof RuntimeException own ? own : new IllegalStateException(e);
      }
    }

    /** Its file or folder in the folder of a backup. */
    public Path in(Path folder) {
      return folder.resolve(spec.file());
    }

    /** Its file, or its list of files. */
    Path fileIn(Path folder) {
      return hasPieces() ? in(folder).resolve("files.json.gz") : in(folder);
    }

    boolean hasPieces() {
      return FileService.class.isAssignableFrom(ServiceSpecs.type(spec.by()));
    }

    /** What a report counts. */
    public String things() {
      return spec.things();
    }

    /** The role of its nodes. */
    @Override
    public String toString() {
      return role;
    }
  }

  private final Path folder;
  private final FileChannel mark;
  private final Screen screen;
  private final Clients clients;
  private final String snapshot;
  private final Map<Service, FileCheck> checks = new TreeMap<>();

  private BackupFolder(Path folder, FileChannel mark, boolean shared, Clients clients)
      throws IOException {
    this.folder = folder;
    this.mark = mark;
    this.clients = clients;
    this.screen = clients.screen();
    if (!lock(mark, shared)) {
      mark.close();
      throw CommandFailure.failed("another command is using " + folder);
    }
    this.snapshot = shared ? "" : snapshotName();
  }

  private static boolean lock(FileChannel mark, boolean shared) throws IOException {
    try {
      return mark.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException inThisProcess) {
      return false;
    }
  }

  /** Opens the folder of earlier backups, or makes one of a new or empty folder. */
  public static BackupFolder toWrite(Path folder, Clients clients) throws IOException {
    if (!Files.exists(folder.resolve(MARK))) {
      if (Files.exists(folder) && !isEmptyFolder(folder)) {
        throw CommandFailure.usage(
            folder + " is neither an empty folder nor one of a backup; name a new folder");
      }
      Files.createDirectories(folder);
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      Disk.sync(folder.toRealPath().getParent());
    }
    FileChannel mark =
        FileChannel.open(
            folder.resolve(MARK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    return new BackupFolder(folder, mark, /* shared= */ false, clients);
  }

  private static boolean isEmptyFolder(Path folder) throws IOException {
    return Files.isDirectory(folder)
        && Disk.list(folder).stream().allMatch(file -> file.endsWith("lost+found"));
  }

  /** Opens the folder of earlier backups, for one command alone. */
  public static BackupFolder toChange(Path folder, Clients clients) throws IOException {
    requireMark(folder);
    return toWrite(folder, clients);
  }

  private static void requireMark(Path folder) {
    if (!Files.exists(folder.resolve(MARK))) {
      throw CommandFailure.usage(
          folder
              + " is not the folder of a backup; name one that `troupe backup --all` has written");
    }
  }

  public static BackupFolder toRead(Path folder, Clients clients) throws IOException {
    requireMark(folder);
    FileChannel mark = FileChannel.open(folder.resolve(MARK));
    return new BackupFolder(folder, mark, /* shared= */ true, clients);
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

  void note(String line) {
    screen.line(line);
  }

  Generations generations() {
    return new Generations(folder);
  }

  ServiceBackup part(Service service, Path generation, Selection selection) {
    Path file = service.fileIn(generation);
    if (!service.hasPieces()) {
      return service.create(ServiceBackup.class, file, selection, clients);
    }
    Pieces pieces = generations().pieces(service);
    FileCheck check = checks.computeIfAbsent(service, none -> new FileCheck(pieces, screen));
    return new FileBackup(
        service, new SelectedFiles(new FileList(file), selection), pieces, check, snapshot, screen);
  }

  /** Its manifest, or else what its files tell. */
  Manifest describe(Generation generation) {
    if (generation.manifest().isPresent()) {
      return generation.manifest().get();
    }
    Instant taken = Instant.EPOCH;
    Map<String, Part> parts = new TreeMap<>();
    Map<String, String> failed = new TreeMap<>();
    for (Service service : generation.services()) {
      try {
        Report report = part(service, generation.folder(), Selection.ALL).summary();
        parts.put(service.toString(), Part.of(report));
        taken = report.taken().isAfter(taken) ? report.taken() : taken;
      } catch (IOException | CommandFailure e) {
        failed.put(service.toString(), Failures.text(e));
      }
    }
    return new Manifest(
        taken.toString(), generation.number(), List.of(), FolderSave.USUAL_KEEP, parts, failed);
  }

  /** The voters of the clusters into which all was restored since the last backup. */
  List<String> successors() throws IOException {
    return Disk.lines(folder.resolve(SUCCESSORS));
  }

  /** The folder is not yet that cluster's, since the restore may have been a drill. */
  void addSuccessor(LiveCluster cluster) {
    try {
      Files.write(
          folder.resolve(SUCCESSORS),
          cluster.ids(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          StandardOpenOption.SYNC);
    } catch (IOException e) {
      screen.line(
          folder + " cannot be written, so a new cluster's first backup into it needs --force");
    }
  }

  void forgetSuccessors() throws IOException {
    Files.deleteIfExists(folder.resolve(SUCCESSORS));
  }

  @Override
  public void close() throws IOException {
    screen.clear();
    mark.close();
  }
}
