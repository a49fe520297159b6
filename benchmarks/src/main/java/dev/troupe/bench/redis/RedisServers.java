package dev.troupe.bench.redis;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.PortRow;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One redis-server, the child of this process. */
final class RedisServers implements StoreServers {

  /** Beside where it listens and writes. Its snapshots beside the log (RDB) are off. */
  static final List<String> OPTIONS =
      List.of("redis-server", "--appendonly", "yes", "--appendfsync", "always", "--save", "''");

  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final Path server;
  private final Path folder;
  private final Optional<Certificate> tls;
  private int port;
  private volatile Process process;

  RedisServers(Path server, Path folder, Optional<Certificate> tls) {
    this.server = server;
    this.folder = folder;
    this.tls = tls;
  }

  @Override
  public void start() throws IOException, InterruptedException {
    Folders.empty(folder);
    port = PortRow.free(2);
    Path log = folder.resolve("log");
    process = Program.logging(command(), log).start();
    new Polling(START_LIMIT, PAUSE)
        .until("redis-server does not serve; see " + log, processes(), this::ping);
  }

  private List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(server.toString());
    OPTIONS.stream()
        .skip(1)
        .map(option -> option.equals("''") ? "" : option) // the quotes are for a reader's shell
        .forEach(command::add);
    command.addAll(List.of("--bind", "127.0.0.1", "--port", Integer.toString(port)));
    command.addAll(List.of("--dir", folder.toString(), "--daemonize", "no"));
    tls.ifPresent(
        certificate -> {
          command.addAll(List.of("--tls-port", Integer.toString(loadPort())));
          command.addAll(List.of("--tls-cert-file", certificate.pem().toString()));
          command.addAll(List.of("--tls-key-file", certificate.key().toString()));
          command.addAll(List.of("--tls-auth-clients", "no"));
        });
    return command;
  }

  private void ping() throws IOException {
    try (StoreClient client = StoreClient.to(port)) {
      client.ping();
    }
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public int loadPort() {
    return tls.isPresent() ? port + 1 : port;
  }

  @Override
  public List<ProcessHandle> processes() {
    return List.of(process.toHandle());
  }

  @Override
  public void close() {
    Process running = process;
    if (running != null) {
      running.destroy();
      Program.awaitEnd(running, STOP_LIMIT);
    }
  }
}
