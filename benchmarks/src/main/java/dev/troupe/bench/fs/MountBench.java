package dev.troupe.bench.fs;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Two mounts of Frangipani beside two of GlusterFS. Both keep three copies, and take turns. */
public final class MountBench {
  private static final String TROUPE = "troupe";
  private static final String PEER = "glusterfs";
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String FAIRNESS =
      """
    troupe syncs three copies of closed files within a second, and of others at an fsync, another mount's call or after 30 s. Its caches are coherent.
    glusterfs sends changes to three bricks at once, and syncs only at fsync. It caches names and attributes for 1 s, without coherence.""";

  private final FsPlan plan;
  private final Consumer<String> progress;
  private final Stints stints = new Stints(TROUPE, PEER);
  private final Queue<Path> mounted = new ConcurrentLinkedQueue<>();
  private final List<ProcessHandle> workstations = new CopyOnWriteArrayList<>();

  public MountBench(FsPlan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /** Measures all, once. The folder is kept only after a failure. */
  public Stints run(Path launcher, Path folder, Carrier carrier)
      throws IOException, InterruptedException {
    progress.accept("beside " + Gluster.version());
    FAIRNESS.lines().forEach(progress);
    Folders.empty(folder);
    SourceTree sources = new SourceTree(folder, plan.files());
    TroupeNodes nodes =
        new TroupeNodes(launcher, folder.resolve(TROUPE), FsBench.settings(carrier));
    Gluster gluster = new Gluster(folder.resolve(PEER));
    AtExit end =
        AtExit.of(
            () -> {
              unmountAll();
              gluster.close();
              nodes.close();
            });
    try (end) {
      Target peer = start(gluster, folder);
      measure(sources, List.of(start(nodes, folder), peer));
    }
    Folders.delete(folder);
    return stints;
  }

  private Target start(TroupeNodes nodes, Path folder) throws IOException, InterruptedException {
    nodes.start();
    List<Path> both = List.of(folder.resolve("troupe-1"), folder.resolve("troupe-2"));
    for (Path at : both) {
      String said = nodes.troupe(LIMIT, "fs", "mount", "--detach", "--json", at.toString());
      mounted.add(at);
      ProcessHandle.of(new ObjectMapper().readTree(said).required("pid").asLong())
          .ifPresent(workstations::add);
    }
    return new Target(
        TROUPE,
        both.get(0),
        both.get(1),
        plan,
        Stream.concat(nodes.processes().stream(), workstations.stream()).toList());
  }

  private Target start(Gluster gluster, Path folder) throws IOException, InterruptedException {
    gluster.start();
    List<Path> both = List.of(folder.resolve("peer-1"), folder.resolve("peer-2"));
    for (Path at : both) {
      gluster.mount(at);
      mounted.add(at);
    }
    return new Target(PEER, both.get(0), both.get(1), plan, gluster.processes());
  }

  private void measure(SourceTree sources, List<Target> targets)
      throws IOException, InterruptedException {
    for (int run = 1 - plan.warmUps(); run <= plan.runs(); run++) {
      for (Target target : targets) {
        Turn turn = Turn.of(run, target, stints, progress);
        sources.run(turn);
        // The peer's second mount may still cache the names of the last run.
        Path own = turn.directory("run" + run);
        new LargeFiles(turn).stream(own.resolve("large"), plan.megabytes());
        takeTurns(turn, List.of(own, turn.there(own)));
        Folders.delete(own);
        SourceTree.program("sync", target.here());
      }
    }
  }

  private static void takeTurns(Turn turn, List<Path> both)
      throws IOException, InterruptedException {
    Turn.Step create = i -> Files.createFile(both.get(i % 2).resolve("file-" + i));
    turn.time("two create in turn", "file", latencies -> turn.repeat(latencies, create));
    Turn.Step pass =
        i -> {
          Path note = both.get(i % 2).resolve("note-" + i);
          Pieces.write(note, i, 1, SmallFiles.SIZE);
          Turn.sync(note);
          Pieces.read(both.get(1 - i % 2).resolve("note-" + i), i, 1, SmallFiles.SIZE);
        };
    turn.time("two sync and read in turn", "file", latencies -> turn.repeat(latencies, pass));
  }

  private void unmountAll() {
    for (Path at = mounted.poll(); at != null; at = mounted.poll()) {
      try {
        SourceTree.program("fusermount3", "-uz", at);
      } catch (IOException e) {
        progress.accept(at + " may still be mounted: " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    workstations.forEach(ProcessHandle::destroy);
  }
}
