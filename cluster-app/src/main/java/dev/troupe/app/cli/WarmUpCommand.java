package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.OwnThread;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.frangipani.Copy;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.gfs.Download;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.gfs.Upload;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.local.HandStarted;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.mapreduce.JobStartWarmUp;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeProcess;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.process.Waits;
import dev.troupe.app.setup.TlsWarmUp;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeFile;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.status.StatusTable;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.app.zk.ZkNodes;
import dev.troupe.app.zk.ZkTransport;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.child.WarmUp;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.zookeeper.CreateMode;
import picocli.CommandLine.Command;

/**
 * Loads the classes that nodes and clients need, by being both for a moment. The script runs it
 * once after a build, in a JVM that writes its classes into an archive as it ends; every later
 * start is the quicker for it.
 */
@Command(
    name = "warm-up",
    hidden = true,
    description = "Starts a node for a moment, for the archive of classes that starts are made of.")
final class WarmUpCommand implements Callable<Integer> {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  @Override
  public Integer call() throws IOException, InterruptedException, TaskFailure {
    Path data = Files.createTempDirectory("troupe-warm-up-");
    ClusterFile file = new ClusterFile(data, 1, Ports.freeBase(1), Optional.empty());
    Place place = file.places().get(0);
    file.write();
    NodeConfigWriter.write(file, place);
    // Root may be this node's user, so it runs no jobs.
    Files.writeString(
        data.resolve(NodeConfigWriter.COMMON_FILE),
        "troupe.node.roles = [store, gfs, frangipani, zookeeper]\ntroupe.gfs.replication = 1\n");
    CompletableFuture<ActorSystem<?>> system = new CompletableFuture<>();
    PlayedServices.Factory services =
        (started, settings) -> {
          system.complete(started);
          return AllServices.start(started, settings);
        };
    Thread node =
        Daemons.start("warm-up", () -> NodeProcess.run(place.configFile(), services, line -> {}));
    try {
      StatusClient status = new StatusClient();
      boolean ready =
          Waits.until(
              LIMIT,
              Duration.ofMillis(100),
              () -> status.ask(file.places()).stream().allMatch(NodeView::ready));
      if (!ready) {
        throw CommandFailure.failed("the node was not ready within " + LIMIT);
      }
      useOnce(file, status);
      useFileCommands(file);
      useFrangipani(file);
      useZooKeeper(file);
      TlsWarmUp.run(system.join(), data, LIMIT);
      WarmUp.run(); // child JVMs use the archive of their node
      WarmUp.tables();
      JobStartWarmUp.run(system.join(), KnownCluster.of(file), () -> useJobCommands(file));
      Path rows = Files.writeString(data.resolve("rows.csv"), "text,number\na,1.5\n");
      JobStartWarmUp.source(data).ifPresent(source -> useQuery(source, rows));
      return ExitCode.OK;
    } finally {
      // The node still runs, and could make a file in a folder that is just being emptied.
      Disk.deleteTree(Files.move(data, Path.of(data + "-ended")));
    }
  }

  private static void execute(String... line) {
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said);
    int code = TroupeCommand.commandLineFor(line).setOut(both).setErr(both).execute(line);
    if (code != ExitCode.OK) {
      throw new CommandFailure(code, String.join(" ", line) + ": " + said);
    }
  }

  private static void useQuery(Path source, Path rows) {
    execute("mr", "run", "--explain", source.toString(), "/a", "/b");
    try {
      execute("mr", "run", "--local", source.toString(), rows.toString());
    } catch (CommandFailure noRoom) {
      // A job is refused on a disk that is nearly full. The archive then lacks a few classes.
    }
  }

  /** PageRank is a chain that ends with a sort. A job without room on the disk would wait. */
  private static void useJobCommands(ClusterFile file) {
    String data = "--data=" + file.data();
    Runnable rank =
        () -> execute("mr", "pagerank", data, "-Dpagerank.iterations=0", "/a", "/ranks");
    GfsConnection.await(
        CompletableFuture.runAsync(rank, OwnThread::execute)
            .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  private static void useFileCommands(ClusterFile file) {
    GfsConnection.prepare();
    String data = "--data=" + file.data();
    String local = file.data().resolve("copy").toString();
    for (String[] line :
        List.of(
            new String[] {"gfs", "ls", data},
            new String[] {"fs", "ls", data},
            new String[] {"gfs", "get", data, "/a", local},
            new String[] {"gfs", "put", data, "--replication=1", local, "/b"},
            new String[] {"gfs", "fsck", data},
            new String[] {"fs", "put", data, local, "/b"},
            new String[] {"fs", "rm", data, "/b"},
            new String[] {"kv", "get", data, "table"},
            new String[] {"zk", "create", data, "/b"},
            new String[] {"zk", "ls", data, "/"},
            new String[] {"gfs", "rm", data, "--for-good", "/b"})) {
      execute(line);
    }
  }

  private static void useFrangipani(ClusterFile file) throws IOException {
    try (FsConnection files = new FsConnection(KnownCluster.of(file), Optional.empty(), LIMIT)) {
      Copy copy = new Copy(files, new Copy.Options(false, false, false));
      copy.add(file.places().get(0).configFile(), files.path("/a"));
      copy.run(new Progress(new PrintWriter(Writer.nullWriter()), 0));
      Files.readAllBytes(FileTrees.matching(files.path("/*")).get(0));
    }
  }

  private static void useZooKeeper(ClusterFile file) {
    try (ZkConnection tree =
        new ZkNodes(KnownCluster.of(file)).connect(ZkTransport.PLAIN, Optional.empty(), LIMIT)) {
      tree.write(session -> session.ensure("/a", CreateMode.PERSISTENT));
      tree.read(session -> session.getData("/a"));
      tree.read(session -> session.getChildren("/"));
    }
  }

  private static void useOnce(ClusterFile file, StatusClient status) {
    HandStarted.unknownTo(file.places());
    KnownCluster byItsFile = NodeFile.cluster(file.places().get(0).configFile());
    String table = StatusTable.of(new ClusterView(status.ask(byItsFile)));
    List<Endpoint> nodes = file.places().stream().map(Endpoint::of).toList();
    try (StoreClient client = new StoreClient(nodes, Optional.empty(), LIMIT)) {
      client.write("SET", "table", table);
      client.read("GET", "table");
    }
    try (GfsConnection files = GfsConnection.open(KnownCluster.of(file))) {
      Upload upload = new Upload(files);
      WriteOptions alone = WriteOptions.create().withReplication(1);
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
      Progress progress = new Progress(nowhere, 0);
      Upload.Step step =
          new Upload.Step(Optional.of(file.places().get(0).configFile()), "/a", false);
      FileStatus written = GfsConnection.await(upload.run(step, alone, progress));
      new Download(files).copy(written, OutputStream.nullOutputStream(), progress);
      GfsConnection.await(files.gfs().list("/"));
    }
  }
}
