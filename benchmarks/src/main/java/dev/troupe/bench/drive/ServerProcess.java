package dev.troupe.bench.drive;

import dev.troupe.bench.launch.Program;
import dev.troupe.bench.peer.Replica;
import dev.troupe.bench.peer.ReplicaPlace;
import dev.troupe.bench.server.Front;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * The JVM of one server. It says on its standard output where its front listens, and lives as long
 * as its standard input is open: so it cannot outlive the client.
 */
public final class ServerProcess implements AutoCloseable {

  /** What a server says once it serves, before its front's port. */
  private static final String READY = "ready ";

  private static final Path SETSID = Path.of("/usr/bin/setsid");
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(25);

  private final Process process;
  private final ReplicaPlace place;
  private final Path log;
  private volatile int frontPort;

  private ServerProcess(Process process, ReplicaPlace place, Path log) {
    this.process = process;
    this.place = place;
    this.log = log;
  }

  /**
   * Starts three, each with a folder below this one, and returns when they serve.
   *
   * @param heapMegabytes of each JVM, from the start
   * @param javaOptions beside the usual ones
   * @param arguments what each JVM is to be; where it is, is added
   */
  public static List<ServerProcess> startThree(
      Path folder, int heapMegabytes, List<String> javaOptions, List<String> arguments)
      throws IOException {
    List<Integer> ports = FreePorts.find(3);
    List<ServerProcess> servers = new ArrayList<>();
    try {
      for (int i = 0; i < ports.size(); i++) {
        ReplicaPlace place = new ReplicaPlace(i, ports, folder.resolve(ReplicaPlace.name(i)));
        servers.add(start(place, command(place, heapMegabytes, javaOptions, arguments)));
      }
      for (ServerProcess server : servers) {
        server.awaitReady();
      }
      return servers;
    } catch (IOException e) {
      closeAll(servers);
      throw e;
    }
  }

  /** Asks all to stop, before the first is waited for. */
  public static void closeAll(Collection<ServerProcess> servers) {
    servers.forEach(ServerProcess::askToStop);
    servers.forEach(ServerProcess::close);
  }

  /**
   * Starts one in a session of its own, as our nodes are: Linux may divide the processors among
   * sessions first.
   */
  public static ServerProcess startDetached(
      ReplicaPlace place, List<String> javaOptions, List<String> arguments) throws IOException {
    List<String> command = command(place, JavaCommand.HEAP_MEGABYTES, javaOptions, arguments);
    if (Files.isExecutable(SETSID)) {
      command.add(0, SETSID.toString());
    }
    return start(place, command);
  }

  private static ServerProcess start(ReplicaPlace place, List<String> command) throws IOException {
    Files.createDirectories(place.folder());
    Path log = place.folder().resolve("log");
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectError(log.toFile());
    return new ServerProcess(builder.start(), place, log);
  }

  private static List<String> command(
      ReplicaPlace place, int heapMegabytes, List<String> javaOptions, List<String> arguments) {
    List<String> command = new ArrayList<>(JavaCommand.fixedHeap(heapMegabytes, javaOptions));
    command.addAll(arguments);
    String ports = place.ports().stream().map(String::valueOf).collect(Collectors.joining(","));
    command.addAll(List.of("--index", "" + place.index(), "--ports", ports));
    command.addAll(List.of("--folder", place.folder().toString()));
    return command;
  }

  /**
   * Is such a server, in its JVM: starts the replica and its front, says so, and ends both once the
   * client wants it or is gone.
   *
   * @return the JVM's exit status
   */
  public static int serve(Callable<? extends Replica> start) throws Exception {
    PrintStream client = System.out;
    System.setOut(System.err); // what libraries print is not for the client
    try (Replica replica = start.call();
        Front front = Front.open(replica)) {
      client.println(READY + front.port());
      client.flush();
      while (System.in.read() >= 0) {
        // the client says nothing; its end, or its will, is the end of this
      }
    }
    return 0;
  }

  /**
   * Waits until it serves.
   *
   * @throws IOException if it ends instead, or takes too long and is ended
   */
  public void awaitReady() throws IOException {
    Future<?> end = Program.endAfter(START_LIMIT, this::endIfNotReady);
    try {
      readPort();
    } finally {
      end.cancel(false);
    }
  }

  private void endIfNotReady() {
    if (frontPort == 0) {
      process.destroyForcibly();
    }
  }

  private void readPort() throws IOException {
    BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
    for (String line = said.readLine(); line != null; line = said.readLine()) {
      if (line.startsWith(READY)) {
        frontPort = Integer.parseInt(line.substring(READY.length()));
        return;
      }
    }
    throw new IOException("a server did not start; see " + log);
  }

  /** Where its replica is. */
  ReplicaPlace place() {
    return place;
  }

  /** Where its front listens. */
  public int frontPort() {
    return frontPort;
  }

  /** Its process. */
  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Lets it go; it then ends by itself. */
  private void askToStop() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      System.err.println("a server's input was closed already: " + e);
    }
  }

  /** Waits for its end, and makes it end where it does not. */
  @Override
  public void close() {
    askToStop();
    Program.awaitEnd(process, STOP_LIMIT);
  }
}
