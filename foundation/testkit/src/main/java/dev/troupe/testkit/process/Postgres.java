package dev.troupe.testkit.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;
import org.opentest4j.TestAbortedException;

/** A PostgreSQL server of a test's own, on a free port of the loopback interface. */
@InternalApi
public final class Postgres {
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  /** PostgreSQL does not run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private static final String SERVER_USER = "nobody";

  private final Path programs = findPrograms();
  private final Path folder = Files.createTempDirectory("troupe-postgres");
  private final String password = UUID.randomUUID().toString();
  private int port;
  private Process server;

  /** Skips the test where PostgreSQL is not installed, and says so; on CI it fails instead. */
  public Postgres() throws IOException, InterruptedException {
    Path secret = Files.writeString(folder.resolve("password"), password);
    if (ROOT) {
      Files.setOwner(
          folder,
          folder
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName(SERVER_USER));
      Files.setOwner(secret, Files.getOwner(folder));
    }
    Process initdb =
        spawn(
            "initdb",
            "-D",
            "data",
            "-U",
            "shop",
            "-A",
            "password",
            "--pwfile=password",
            "--no-sync",
            "--no-locale",
            "--encoding=UTF8");
    check(initdb.waitFor() == 0);
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> Optional.ofNullable(server).ifPresent(Process::destroy)));
  }

  private static Path findPrograms() throws IOException {
    Optional<Path> found;
    try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
      found =
          Stream.concat(
                  versions.sorted(Comparator.reverseOrder()).map(version -> version.resolve("bin")),
                  Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)).map(Path::of))
              .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
              .findFirst();
    }
    String why = "PostgreSQL is not installed: scripts/install-test-tools";
    boolean maySkip = !"true".equals(System.getenv("CI"));
    return found.orElseThrow(
        () -> maySkip ? new TestAbortedException(why) : new IllegalStateException(why));
  }

  /** Starts the server, on another port each time. */
  public void start(int maxPreparedTransactions) throws IOException, InterruptedException {
    stop();
    port = FreePorts.one();
    server =
        spawn(
            "postgres",
            "-D",
            "data",
            "-F",
            "-h",
            "127.0.0.1",
            "-p",
            "" + port,
            "-k",
            "",
            "--max_prepared_transactions=" + maxPreparedTransactions);
    while (spawn("pg_isready", "-h", "127.0.0.1", "-p", "" + port, "-U", "shop", "-d", "postgres")
            .waitFor()
        != 0) {
      check(!server.waitFor(50, TimeUnit.MILLISECONDS));
    }
  }

  /** Its address with user and password, for libpq, and behind {@code jdbc:} for pgjdbc. */
  public String url() {
    return "postgresql://127.0.0.1:%s/postgres?sslmode=disable&user=shop&password=%s"
        .formatted(port, password);
  }

  /** The path of a program that comes with the server, such as psql. */
  public String program(String name) {
    return programs.resolve(name).toString();
  }

  private void stop() throws IOException, InterruptedException {
    if (server != null) {
      check(spawn("pg_ctl", "stop", "-D", "data", "-m", "fast").waitFor() == 0);
      server.waitFor();
      server = null;
    }
  }

  /** Stops the server, and deletes its files. */
  public void remove() throws IOException, InterruptedException {
    stop();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private Process spawn(String program, String... arguments) throws IOException {
    List<String> words = new ArrayList<>();
    if (ROOT) {
      words.addAll(List.of("setpriv", "--reuid=" + SERVER_USER, "--regid=65534", "--clear-groups"));
    }
    words.add(program(program));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
        .start();
  }

  private void check(boolean succeeded) throws IOException {
    if (!succeeded) {
      throw new IOException(Files.readString(folder.resolve("log")));
    }
  }
}
