package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes a job's files while its first map task holds the only slot. */
@Timeout(180)
@Tag("cluster")
class ChangedInputTest {
  private static final String OLD = "old\n".repeat(600);
  private static final String NEW = "new\n".repeat(600);

  private static TroupeCluster cluster;
  private static Gfs gfs;
  private static MapReduceNode jobs;

  private final HeldWordCount job = new HeldWordCount();

  @BeforeAll
  static void start() {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(
                "troupe.gfs { replication = 1, chunk-size = 1 KiB, master.garbage-delay = 1h }, troupe.mapreduce.slots = 1")
            .with(MapReduceNode::get)
            .start();
    gfs = cluster.on("n1", GfsNode::get).client();
    jobs = cluster.on("n1", MapReduceNode::get);
    write("/hold", HeldWordCount.HOLD + "\n".repeat(500));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void write(String path, String text) {
    await(gfs.writeString(path, text));
  }

  private static JobStatus submit(Job job, List<String> inputs, Map<String, String> parameters) {
    return await(jobs.submit(job, inputs, "/" + JobPreparation.newId("output"), parameters));
  }

  private JobStatus hold(String input) throws InterruptedException {
    JobStatus begun = submit(job, List.of("/hold", input), Map.of("job.reducers", "1"));
    job.mapping.awaitTask();
    return begun;
  }

  private List<String> output(JobStatus begun) {
    job.mapping.open();
    job.reducing.open();
    return await(jobs.outputLines(await(jobs.client().whenEnded(begun.job()))));
  }

  @Test
  void plainFilesAreReadAsTheyWere() throws InterruptedException {
    List.of("replaced", "rotated", "deleted", "truncated", "appended")
        .forEach(name -> write("/plain/" + name, OLD));
    JobStatus begun = hold("/plain");

    write("/plain/replaced", "\ufeff" + NEW);
    await(gfs.rename("/plain/rotated", "/plain/rotated.1", false));
    write("/plain/rotated", NEW);
    await(gfs.delete("/plain/deleted", false));
    await(gfs.truncate("/plain/truncated", 10));
    write("/more", NEW);
    await(gfs.concat("/plain/appended", List.of("/more")));

    assertThat(output(begun)).containsExactly("old\t3000");
  }

  @Test
  void soAreFilesThatShareATask() throws InterruptedException {
    IntStream.range(0, 20).forEach(i -> write("/small/" + i, "old\n".repeat(30)));
    JobStatus begun = hold("/small");
    write("/small/7", NEW);

    assertThat(begun.maps().total()).isBetween(3, 5);
    assertThat(output(begun)).containsExactly("old\t600");
  }

  @Test
  void aPatternIsListedAgainAfterItsCommandHasExpandedIt() {
    write("/days/1", "one\n");
    write("/days/2", "two\n");
    JobSpec spec =
        JobBuilder.describe(
            new WordCount(), List.of("/days/*"), "/both", Map.of(), Optional.empty());
    JobSpec outdated =
        spec.withInputs(List.of("/days/0", "/days/1"))
            .withParameters(Map.of("job.input.given.0", "/days/*"));

    assertThat(output(await(jobs.client().submit("outdated", outdated))))
        .containsExactlyInAnyOrder("one\t1", "two\t1");
  }

  @Test
  void laterRecordsAreLeftOut() throws InterruptedException {
    append("old");
    JobStatus begun = hold("/log");
    append("new");
    await(gfs.rename("/log", "/log.1", false));

    assertThat(output(begun)).containsExactly("old\t10");
  }

  private static void append(String word) {
    for (int i = 0; i < 10; i++) {
      await(gfs.append("/log", ByteString.fromString(word + " ".repeat(100))));
    }
  }

  @Test
  void aFileWhoseBytesAreGoneIsNamed() throws InterruptedException {
    write("/gone", OLD);
    JobStatus begun = hold("/gone");
    long id = await(gfs.stat("/gone")).fileId();
    await(gfs.delete("/gone", false));
    await(gfs.purge("/gone"));
    write("/gone", NEW);
    Await.until(() -> await(gfs.statById("/gone", id).handle((file, failure) -> file == null)));

    assertThatThrownBy(() -> output(begun))
        .hasMessageContaining("/gone was replaced, truncated or deleted");
  }

  static final class SideText implements Mapper<Long, String, String, Nothing> {
    @Override
    public void map(Long offset, String line, Context<String, Nothing> context) throws IOException {
      context.emit(Files.readString(context.sideFile("side")), Nothing.NOTHING);
    }
  }

  @Test
  void aSideFileIsReadAsItWas() throws InterruptedException {
    write("/side", "old");
    JobStatus first = hold("/side");
    JobStatus waiting =
        submit(
            next -> next.name("side").mapper(SideText.class).mapOnly(),
            List.of("/side"),
            Map.of("job.file.side", "/side"));
    write("/side", "new");

    assertThat(output(first)).containsExactly("old\t1");
    assertThat(output(waiting)).containsExactly("old");
  }
}
