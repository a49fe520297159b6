package dev.troupe.bench.launch;

import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Servers of PostgreSQL on loopback, in one folder and with one password. */
public final class PostgresServers {
  private static final String USER = "bench";

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final String SERVER_USER = "nobody";
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final Path programs = findPrograms();
  private final String password = UUID.randomUUID().toString();
  private final List<Path> started = new CopyOnWriteArrayList<>();
  private final List<ProcessHandle> processes = new ArrayList<>();
  private final Path folder;

  /** Finds the programs, and starts nothing yet. */
  public PostgresServers(Path folder) throws IOException {
    this.folder = folder;
  }

  private static Path findPrograms() throws IOException {
    try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
      Optional<Path> found =
          versions
              .map(version -> version.resolve("bin/initdb"))
              .filter(Files::isExecutable)
              .max(Comparator.naturalOrder());
      return (found.isPresent()
              ? found.get()
              : Program.find("initdb", "install PostgreSQL's server (Debian's postgresql)"))
          .getParent();
    }
  }

  /** One of the same release as the servers, such as pgbench. */
  public Path program(String name) {
    return programs.resolve(name);
  }

  /** Empties the folder. */
  public void prepare() throws IOException, InterruptedException {
    Folders.empty(folder);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(folder.resolve("password"), password);
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("passfile"), "*:*:*:*:" + password),
        PosixFilePermissions.fromString("rw-------"));
    if (ROOT) {
      Program.run(List.of("chown", "-R", SERVER_USER, folder.toString()), LIMIT);
    }
  }

  /** Makes an empty server. */
  public void create(String name) throws IOException, InterruptedException {
    String secret = "--pwfile=" + folder.resolve("password");
    run("initdb", "-D", data(name), "-U", USER, "-A", "password", secret, "--no-sync");
  }

  /** Makes a standby of the server that listens at the port. */
  public void createStandby(String name, int port) throws IOException, InterruptedException {
    String primary = connectionString(port) + " application_name=" + name;
    run("pg_basebackup", "-D", data(name), "-d", primary, "-R", "--checkpoint=fast", "--no-sync");
  }

  /** Returns when it serves. */
  public void start(String name, int port, String options)
      throws IOException, InterruptedException {
    String all = "-h 127.0.0.1 -p " + port + " -k '' " + options;
    started.add(folder.resolve(name));
    run("pg_ctl", "start", "-w", "-D", data(name), "-l", data(name) + ".log", "-o", all);
    Path pid = folder.resolve(name).resolve("postmaster.pid");
    ProcessHandle.of(Long.parseLong(Files.readAllLines(pid).get(0))).ifPresent(processes::add);
  }

  private String data(String name) {
    return folder.resolve(name).toString();
  }

  /** For libpq. */
  public String connectionString(int port) {
    return "host=127.0.0.1 port=%s user=%s dbname=postgres passfile='%s'"
        .formatted(port, USER, folder.resolve("passfile").toString().replace("'", "\\'"));
  }

  /** For pgjdbc; further parameters may follow. */
  public String url(int port) {
    return "jdbc:postgresql://127.0.0.1:%s/postgres?user=%s&password=%s"
        .formatted(port, USER, password);
  }

  /** PostgreSQL does not run as root. */
  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(ROOT ? List.of("runuser", "-u", SERVER_USER, "--") : List.of());
    words.add(program(program).toString());
    words.addAll(List.of(arguments));
    Program.run(words, LIMIT);
  }

  /** Of those that were started. */
  public List<ProcessHandle> processes() {
    return processes;
  }

  /** A second time does no harm. */
  public synchronized void close() {
    while (!started.isEmpty()) {
      try {
        run("pg_ctl", "stop", "-m", "immediate", "-D", started.remove(0).toString());
      } catch (IOException e) {
        LoggerFactory.getLogger(PostgresServers.class)
            .error("a server in {} may still run", folder, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
