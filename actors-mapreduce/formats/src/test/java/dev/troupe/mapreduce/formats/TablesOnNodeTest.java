package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.jobs.Same;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node fetches ranges from GFS and commits folders, with the result of a local run. */
@Tag("slow")
class TablesOnNodeTest {
  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  @Test
  void theResultHasTheBytesOfALocalRun(@TempDir Path folder) throws Exception {
    TableJobs local = new TableJobs(folder);
    Path avro = BinaryFilesTest.avro(folder.resolve("sales"), "null", 700);
    Path parquet = files(local.convert(avro, "output.kind=parquet")).get(0);
    Job job =
        own ->
            own.mapper(BinaryFilesTest.Sales.class)
                .reducer(Same.class)
                .reducers(2)
                .output(OutputKind.PARQUET)
                .foldersBy("day");
    Path expected = local.run(job, List.of(avro, parquet));

    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1)
            .config("troupe.gfs { replication = 1, chunk-size = 2 KiB }")
            .with(MapReduceNode::get)
            .start()) {
      Gfs gfs = cluster.on("n1", GfsNode::get).client();
      JobFiles files = cluster.on("n1", system -> new GfsJobFiles(gfs, system));
      MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
      await(files.save(avro, "/in/a", bytes -> {}));
      await(files.save(parquet, "/in/b", bytes -> {}));
      JobStatus begun = await(jobs.submit(job, List.of("/in"), "/out", Map.of()));

      assertThat(await(jobs.client().whenEnded(begun.job())).error()).isEmpty();
      assertThat(await(files.inputs(List.of("/out"))))
          .hasSize(4)
          .allSatisfy(
              part ->
                  assertThat(expected.resolve(part.path().substring("/out/".length())))
                      .hasBinaryContent(await(files.head(part.path(), 1 << 20))));

      await(files.write("/cut", Arrays.copyOf(Files.readAllBytes(parquet), 1_000)));
      JobStatus bad = await(jobs.submit(job, List.of("/cut"), "/none", Map.of()));
      assertThat(await(jobs.client().whenEnded(bad.job())).error()).contains("/cut", "cut short");
    }
  }
}
