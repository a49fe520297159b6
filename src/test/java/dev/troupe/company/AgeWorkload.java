package dev.troupe.company;

import static dev.troupe.app.gfs.GfsConnection.await;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.company.age.Readings;
import dev.troupe.company.faults.UserJobs;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The rounds of {@link AgeSoak}. Each makes files and runs jobs in a folder of its own, and deletes
 * it all. The commands run in this JVM.
 */
final class AgeWorkload {

  private static final int FILES_AT_ONCE = 128;
  private static final int FILES_IN_A_FOLDER = 100;
  private static final int RARE_JOBS_EVERY = 48;
  private static final String TEXT = "one two one\n";

  private final TestCluster cluster;
  private final Path jar;

  AgeWorkload(TestCluster cluster, Path folder) throws IOException {
    this.cluster = cluster;
    this.jar = UserJobs.compile(folder, "Misbehaving", UserJobs.MISBEHAVING);
  }

  private GfsConnection connect() {
    return GfsConnection.open(KnownCluster.of(ClusterFile.read(cluster.data()).orElseThrow()));
  }

  private static String folder(int round) {
    return "/round-" + round;
  }

  private static String file(int round, int number) {
    return folder(round) + "/files/" + number / FILES_IN_A_FOLDER + "/" + number;
  }

  /** Writes some 30 MB, and leaves nothing: each event has a long path. */
  void writeToTheJournal() {
    String path = "/long" + ("/" + "n".repeat(250)).repeat(16);
    try (GfsConnection connection = connect()) {
      Gfs gfs = connection.gfs();
      await(gfs.mkdirs(path));
      forEach(connection, 8_000, i -> gfs.setTimes(path, i, i));
      await(gfs.deleteForGood("/long", true));
    }
  }

  /** Returns the median milliseconds of a word count. */
  long round(int round, int jobs, int files) {
    try (GfsConnection connection = connect()) {
      Gfs gfs = connection.gfs();
      if (round > 0) {
        // Stands for the three days after which deleted files expire.
        assertThat(await(gfs.purge(folder(round - 1)))).isPositive();
      }
      String input = folder(round) + "/input";
      await(gfs.writeString(input, TEXT));
      List<Long> millis = new ArrayList<>();
      for (int job = 0; job < jobs; job++) {
        String output = folder(round) + "/outputs/" + job;
        if (!runRareJob(gfs, job, input, output)) {
          millis.add(countWords(gfs, input, output));
        }
      }
      // Last, so that each measurement finds the leases of one round, however fast the machine is.
      forEach(connection, files, i -> gfs.writeString(file(round, i), TEXT));
      forEach(connection, files / 2, i -> gfs.delete(file(round, i), false));
      await(gfs.delete(folder(round), true));
      return Readings.median(millis);
    }
  }

  private static <T> void forEach(
      GfsConnection connection, int count, IntFunction<CompletionStage<T>> call) {
    await(
        Source.fromJavaStream(() -> IntStream.range(0, count))
            .mapAsyncUnordered(FILES_AT_ONCE, call::apply)
            .run(connection.system()));
  }

  private long countWords(Gfs gfs, String input, String output) {
    long began = System.nanoTime();
    cluster.execute("mr", "wordcount", "-D", "job.reducers=1", input, output).expect(0);
    long millis = NANOSECONDS.toMillis(System.nanoTime() - began);
    assertThat(text(gfs, output)).isEqualTo("one\t2\ntwo\t1\n");
    return millis;
  }

  /** Some jobs bring a jar, fail, start programs or are chains; false if this one is none. */
  private boolean runRareJob(Gfs gfs, int job, String input, String output) {
    switch (job % RARE_JOBS_EVERY) {
      case 1 -> {
        fromJar("well", input, output).expect(0);
        assertThat(text(gfs, output)).isEqualTo("one two one\t1\n");
      }
      case 2 -> assertThat(fromJar("exit", input, output).expect(1).err()).contains("has failed");
      case 3 -> {
        cluster
            .execute(
                "mr",
                "streaming",
                "--mapper",
                "cat",
                "--reducer",
                "wc -w",
                "-D",
                "job.reducers=1",
                input,
                output)
            .expect(0);
        assertThat(text(gfs, output).strip()).isEqualTo("3");
      }
      case 4 -> {
        cluster
            .execute(
                "mr",
                "pagerank",
                "-D",
                "pagerank.iterations=1",
                "-D",
                "job.reducers=1",
                input,
                output)
            .expect(0);
        assertThat(text(gfs, output)).contains("one\t", "two\t");
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private Cli.Outcome fromJar(String how, String input, String output) {
    return cluster.execute(
        "mr",
        "run",
        "--jar",
        jar.toString(),
        "--job",
        "Misbehaving",
        "-D",
        "how=" + how,
        "-D",
        "job.attempts=1",
        "-D",
        "job.reducers=1",
        input,
        output);
  }

  private static String text(Gfs gfs, String output) {
    StringBuilder text = new StringBuilder();
    for (FileStatus part : await(gfs.list(output))) {
      text.append(await(gfs.readString(part.path())));
    }
    return text.toString();
  }

  /** A node that has started on the folder of this round has its deleted files, and runs jobs. */
  void checkAfterRestart(int round) {
    try (GfsConnection connection = connect()) {
      await(connection.gfs().undelete(file(round, 0)));
      countWords(connection.gfs(), file(round, 0), "/after-restart");
    }
  }
}
