package dev.troupe.app.demo;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.OwnThread;
import dev.troupe.app.Screen;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.mapreduce.JobsPanel;
import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.jobs.WordCount;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Counts the words of a text with MapReduce over GFS: the text goes into GFS, all nodes map and
 * reduce, and one node is killed in each of the two phases: first the one with the master and the
 * coordinator.
 */
final class JobCount {

  private static final String INPUT = "/demo/text";
  private static final String OUTPUT = "/demo/words";

  /** Small enough for many map tasks, so that a phase has a middle. */
  private static final long CHUNK = 2 << 20;

  private static final int REDUCERS = 12;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration TICK = Duration.ofMillis(50);
  private static final double MEGA = 1e6;

  private final LocalCluster cluster;
  private final WordText text;
  private final int rounds;
  private final Screen screen;

  /**
   * @param rounds how often the text is written, one copy behind the other
   */
  JobCount(LocalCluster cluster, WordText text, int rounds, Screen screen) {
    this.cluster = cluster;
    this.text = text;
    this.rounds = rounds;
    this.screen = screen;
  }

  /** The result, as its files have it. */
  List<byte[]> run() {
    try (MapReduceConnection connection =
        MapReduceConnection.open(KnownCluster.of(cluster.file()))) {
      put(connection.files());
      JobStatus job =
          new JobStart(connection)
              .run(
                  WordCount.class.getName(),
                  Optional.empty(),
                  List.of(INPUT),
                  OUTPUT,
                  Map.of("job.reducers", Integer.toString(REDUCERS), "input.encoding", "UTF-8"));
      screen.line(
          "Counting its words: %s, with %s map and %s reduce tasks on %s nodes."
              .formatted(job.job(), job.maps().total(), REDUCERS, cluster.file().nodes()));
      watch(connection, job);
      return parts(connection.files());
    } catch (IOException e) {
      throw CommandFailure.failed("the job could not be started: " + e, e);
    }
  }

  private void put(GfsConnection files) {
    long began = System.nanoTime();
    ByteString copy = ByteString.fromArrayUnsafe(text.bytes());
    long total = (long) text.bytes().length * rounds;
    long[] written = new long[1];
    FileStatus file =
        GfsConnection.await(
            Source.range(1, rounds)
                .map(
                    round -> {
                      written[0] += copy.size();
                      screen.progress(
                          written[0],
                          total,
                          String.format(
                              Locale.ROOT,
                              "%,.0f of %,.0f MB into GFS",
                              written[0] / MEGA,
                              total / MEGA));
                      return copy;
                    })
                .runWith(
                    files.gfs().write(INPUT, WriteOptions.create().withChunkSize(CHUNK)),
                    files.system()));
    double seconds = (System.nanoTime() - began) / 1e9;
    screen.line(
        String.format(
            Locale.ROOT,
            "Put %,.1f MB of text into GFS in %.1f s: %s, %d chunks with %d replicas each.",
            file.length() / MEGA,
            seconds,
            file.path(),
            file.chunks(),
            file.replication()));
    List<FileChunk> chunks = GfsConnection.await(files.gfs().locations(INPUT));
    for (Place place : cluster.file().places()) {
      long held = chunks.stream().filter(chunk -> chunk.nodes().contains(place.name())).count();
      screen.line("  %s holds %s of them".formatted(place.name(), held));
    }
  }

  /** Returns when the job is done and both killed nodes are back. */
  private void watch(MapReduceConnection connection, JobStatus first) {
    NodeKill kill = new NodeKill(cluster, screen);
    screen.line("  Watch it at " + JobsPanel.address(kill.withoutMasters(), first.job()));
    CompletableFuture<Void> back = null;
    boolean mapKilled = false;
    boolean reduceKilled = false;
    JobStatus job = first;
    long began = System.nanoTime();
    while (!job.phase().isLast()) {
      if (System.nanoTime() - began > LIMIT.toNanos() || !Waits.pause(TICK)) {
        throw CommandFailure.failed(job.job() + " is not done within " + LIMIT);
      }
      boolean restarting = back != null && !back.isDone();
      try {
        job = answer(connection.jobs().status(job.job()).toCompletableFuture(), kill);
      } catch (JobRefusedException unanswered) {
        // Two killed nodes leave no majority, and a restart may outlast a request.
        if (!restarting) {
          throw unanswered;
        }
      }
      show(job);
      String when = at(job);
      // On a fast machine the rest of the map phase may pass between two looks.
      if (!mapKilled && !job.phase().isLast() && job.maps().done() * 3 >= job.maps().total()) {
        mapKilled = true;
        back = CompletableFuture.runAsync(() -> kill.masters(when), OwnThread::execute);
      } else if (!reduceKilled && job.phase() == JobPhase.REDUCING) {
        reduceKilled = true;
        back = both(back, CompletableFuture.runAsync(() -> kill.another(when), OwnThread::execute));
      }
    }
    screen.clear();
    if (job.phase() != JobPhase.DONE) {
      throw CommandFailure.failed(job.job() + " has failed: " + job.error());
    }
    screen.line(
        String.format(Locale.ROOT, "Counted in %.1f s.", (System.nanoTime() - began) / 1e9));
    if (!mapKilled || !reduceKilled) {
      throw CommandFailure.failed(
          "the job was done before both nodes were killed: try more --megabytes");
    }
    join(back);
  }

  private static JobStatus answer(CompletableFuture<JobStatus> asked, NodeKill kill) {
    while (!asked.isDone()) {
      kill.failIfStopped();
      Waits.pause(TICK);
    }
    return GfsConnection.await(asked);
  }

  private static CompletableFuture<Void> both(
      CompletableFuture<Void> first, CompletableFuture<Void> second) {
    return first == null ? second : CompletableFuture.allOf(first, second);
  }

  private static void join(CompletableFuture<Void> back) {
    try {
      back.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof CommandFailure known
          ? known
          : CommandFailure.failed("a node did not come back: " + e.getCause(), e);
    }
  }

  private void show(JobStatus job) {
    int total = job.maps().total() + job.reduces().total();
    screen.progress(job.maps().done() + job.reduces().done(), total, at(job));
  }

  private static String at(JobStatus job) {
    return "%s of %s map tasks and %s of %s reduce tasks done"
        .formatted(
            job.maps().done(), job.maps().total(), job.reduces().done(), job.reduces().total());
  }

  private static List<byte[]> parts(GfsConnection files) {
    return GfsConnection.await(files.gfs().list(OUTPUT)).stream()
        .map(
            part ->
                GfsConnection.await(
                        files
                            .gfs()
                            .read(part.path())
                            .runWith(
                                Sink.fold(ByteString.emptyByteString(), ByteString::concat),
                                files.system()))
                    .toArray())
        .toList();
  }
}
