package dev.troupe.bench.tx;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Two servers of PostgreSQL, each with one side. A client prepares at both and then commits at
 * both; it keeps no log of its decision, which a real coordinator would have to sync.
 */
final class PostgresBank implements Bank {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final String SERVER_USER = "nobody";
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final Path programs = findPrograms();
  private final String password = UUID.randomUUID().toString();
  private final List<Integer> ports = FreePorts.find(2);
  private final List<Path> started = new CopyOnWriteArrayList<>();
  private final List<ProcessHandle> processes = new ArrayList<>();
  private final Path folder;

  PostgresBank(Path folder) throws IOException {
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

  void start(int clients) throws Exception {
    Folders.empty(folder);
    Path secret = Files.writeString(folder.resolve("password"), password);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    if (ROOT) {
      Program.run(List.of("chown", "-R", SERVER_USER, folder.toString()), LIMIT);
    }
    for (int side = 0; side < 2; side++) {
      Path data = folder.resolve("side" + side);
      run(
          "initdb",
          "-D",
          data.toString(),
          "-U",
          "bench",
          "-A",
          "password",
          "--pwfile=" + secret,
          "--no-sync");
      String options =
          "-h 127.0.0.1 -p %s -k '' -N %s -c max_prepared_transactions=%s"
              .formatted(ports.get(side), 2 * clients + 10, clients);
      started.add(data);
      run("pg_ctl", "start", "-w", "-D", data.toString(), "-l", data + ".log", "-o", options);
      ProcessHandle.of(Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0)))
          .ifPresent(processes::add);
      try (Connection connection = connect(side);
          Statement sql = connection.createStatement()) {
        sql.execute("create table accounts (id int primary key, balance bigint)");
        sql.execute(
            "insert into accounts select id, 0 from generate_series(0, "
                + (ACCOUNTS - 1)
                + ") id; analyze");
      }
    }
  }

  /** PostgreSQL does not run as root. */
  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(ROOT ? List.of("runuser", "-u", SERVER_USER, "--") : List.of());
    words.add(programs.resolve(program).toString());
    words.addAll(List.of(arguments));
    Program.run(words, LIMIT);
  }

  private Connection connect(int side) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + ports.get(side) + "/postgres?preferQueryMode=simple",
        "bench",
        password);
  }

  @Override
  public Teller teller(int number) throws SQLException {
    Statement first = connect(0).createStatement();
    Statement second = connect(1).createStatement();
    String name = " 'teller" + number + "'";
    return new Teller() {
      @Override
      public void transfer(int from, int to) throws SQLException {
        first.execute(
            "begin; update accounts set balance = balance - 1 where id = "
                + from
                + "; prepare transaction"
                + name);
        second.execute(
            "begin; update accounts set balance = balance + 1 where id = "
                + to
                + "; prepare transaction"
                + name);
        first.execute("commit prepared" + name);
        second.execute("commit prepared" + name);
      }

      @Override
      public void close() throws SQLException {
        first.getConnection().close();
        second.getConnection().close();
      }
    };
  }

  @Override
  public long total(int side) throws SQLException {
    try (Connection connection = connect(side);
        ResultSet sum =
            connection.createStatement().executeQuery("select sum(balance) from accounts")) {
      sum.next();
      return sum.getLong(1);
    }
  }

  @Override
  public List<ProcessHandle> processes() {
    return processes;
  }

  /** A second time does no harm. */
  synchronized void close() {
    while (!started.isEmpty()) {
      try {
        run("pg_ctl", "stop", "-m", "immediate", "-D", started.remove(0).toString());
      } catch (IOException e) {
        LoggerFactory.getLogger(PostgresBank.class)
            .error("a server in {} may still run", folder, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
