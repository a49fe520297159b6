package dev.troupe.bench.network;

import dev.troupe.app.login.AdminFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Nodes;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The nodes of {@code troupe init}, each on a machine; this process is the administrator's. */
public final class InitCluster extends Nodes {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The nodes share processors as those of {@code up} do, but not their files. */
  private static final String AS_APART =
      """
      troupe.mapreduce.slots = %s
      troupe.mapreduce.shuffle.local-reads = off
      """;

  private final Duration roundTrip;
  private final List<Process> running = new CopyOnWriteArrayList<>();
  private volatile Machines machines;

  /** The settings are added to each node's file. */
  public InitCluster(Path launcher, Path folder, String settings, Duration roundTrip) {
    super(launcher, folder, settings);
    this.roundTrip = roundTrip;
  }

  @Override
  public void start(int nodes, String... options) throws IOException, InterruptedException {
    Folders.empty(folder);
    List<String> init = new ArrayList<>(List.of(launcher.toString(), "init", "--out=" + top()));
    init.addAll(List.of(options));
    IntStream.rangeClosed(1, nodes).mapToObj(Machines::address).forEach(init::add);
    Program.run(init, LIMIT);
    machines = Machines.start(nodes, roundTrip);
    for (int number = 1; number <= nodes; number++) {
      startNode(number, nodes);
    }
    new Polling(LIMIT, PAUSE).until("the nodes do not start", processes(), this::requireReady);
  }

  private void startNode(int number, int nodes) throws IOException {
    Path file = top().resolve("n" + number).resolve("node.conf");
    int slots = Math.max(1, Runtime.getRuntime().availableProcessors() / nodes);
    Files.writeString(file, AS_APART.formatted(slots) + settings, StandardOpenOption.APPEND);
    ProcessBuilder node =
        Program.logging(
            Machines.on(number, launcher.toString(), "node", "--config=" + file), output(number));
    node.environment().put("TROUPE_NODES_ON_MACHINE", Integer.toString(nodes));
    running.add(node.start());
  }

  private Path output(int number) {
    return folder.resolve("n" + number + ".txt");
  }

  private void requireReady() throws IOException, InterruptedException {
    for (int number = 1; number <= running.size(); number++) {
      String said = Files.readString(output(number));
      if (!said.contains(" serves")) { // `status` would take processors from the start
        throw new IOException("n" + number + " does not serve: " + said);
      }
    }
    troupe(LIMIT, "status");
  }

  private Path top() {
    return folder.resolve("cluster");
  }

  /** The administrator's folder. */
  public Path admin() {
    return top().resolve("admin");
  }

  /** The administrator's, once the nodes are started. */
  public Login login() throws IOException {
    return Login.ofAdministrator(admin());
  }

  @Override
  public KnownCluster cluster() throws IOException {
    return AdminFile.cluster(AdminFile.in(admin()))
        .orElseThrow(() -> new IOException(admin() + " is not an administrator's folder"));
  }

  @Override
  protected List<String> where() {
    return List.of("--config=" + admin());
  }

  @Override
  public List<ProcessHandle> processes() {
    return running.stream().map(Process::toHandle).toList();
  }

  @Override
  public synchronized void close() {
    try {
      for (Process node : running) {
        List<ProcessHandle> tasks = node.descendants().toList();
        node.destroyForcibly().waitFor();
        tasks.forEach(ProcessHandle::destroyForcibly);
      }
      if (machines != null) {
        machines.close();
      }
    } catch (IOException e) {
      System.err.println("the machines stay until the benchmark ends: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
