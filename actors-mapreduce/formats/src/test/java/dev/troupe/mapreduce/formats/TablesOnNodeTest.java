package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.Filters.is;
import static dev.troupe.mapreduce.formats.Filters.where;
import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.testing.LoneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node fetches ranges from GFS and commits folders, with the result of a local run. */
@Tag("slow")
@Tag("cluster")
class TablesOnNodeTest {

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
            .config(LoneNode.SETTINGS)
            .config("troupe.gfs.chunk-size = 2 KiB")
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
      skipsByAFilter(jobs, files, job);
      dividesCsv(jobs, files);
    }
  }

  record Note(long id, String note) {}

  static final class Notes extends TableJobs.Copy<Note> {}

  private static void dividesCsv(MapReduceNode jobs, JobFiles files) {
    String rows = "id,note\n" + "1,\"2,a\n3,b\"\n".repeat(400);
    await(files.write("/good.csv", rows.getBytes(UTF_8)));
    await(files.write("/bad.csv", (rows + "x,y\n").getBytes(UTF_8)));
    Map<String, String> divided = Map.of("csv.scan-bytes", "9999", "job.split-bytes", "2048");
    JobStatus good = await(jobs.submit(new Notes(), List.of("/good.csv"), "/good", divided));
    JobStatus bad = await(jobs.submit(new Notes(), List.of("/bad.csv"), "/bad", divided));

    JobStatus ended = await(jobs.client().whenEnded(good.job()));
    assertThat(ended.maps().total()).isEqualTo(3);
    assertThat(ended.counters()).containsEntry(Counters.MAP_INPUT_RECORDS, 400L);
    assertThat(await(jobs.client().whenEnded(bad.job())).error()).contains("line 802: x,y");
  }

  /** Goes on with the output above, which has two files for each of two days. */
  private static void skipsByAFilter(MapReduceNode jobs, JobFiles files, Job job)
      throws IOException {
    Job sorted =
        own -> {
          job.define(own);
          own.partitioner(RangePartitioner.class);
        };
    assertThat(run(jobs, sorted, "/out", is("day", LocalDate.EPOCH.plusDays(1))))
        .containsEntry(Counters.SKIPPED_FILES, 2L)
        .containsEntry(Counters.MAP_INPUT_RECORDS, 932L);
    for (Job all : List.of(sorted, new BinaryFilesTest.Sales())) {
      assertThat(run(jobs, all, "/out", is("day", LocalDate.EPOCH)))
          .containsEntry(Counters.SKIPPED_FILES, 4L);
    }
    await(
        files.write(
            "/groups",
            Files.readAllBytes(Path.of("src/test/resources/written/arrow-groups.parquet"))));
    assertThat(
            run(
                jobs,
                new RowGroupSkippingTest.Days(),
                "/groups",
                is("day", LocalDate.of(2026, 12, 8))))
        .containsEntry(Counters.SKIPPED_ROW_GROUPS, 5L)
        .containsEntry(Counters.MAP_INPUT_RECORDS, 3L);

    Chain check = new InputCheckTest.Check(Optional.of(InputCheckTest.Sale.class));
    Map.of(
            "/out",
            "column shop",
            "/in/a",
            "column shop",
            "/nowhere",
            "/nowhere",
            "/cut",
            InputCheckTest.Check.PASSED)
        .forEach(
            (input, message) ->
                assertThatThrownBy(
                        () -> await(jobs.run(check, List.of(input), "/checked", Map.of())))
                    .hasCauseInstanceOf(InvalidJobException.class)
                    .hasMessageContaining(message));
  }

  private static Map<String, Long> run(MapReduceNode jobs, Job job, String input, Term term) {
    JobStatus begun =
        await(
            jobs.submit(job, List.of(input), "/" + UUID.randomUUID(), TableJobs.map(where(term))));
    JobStatus ended = await(jobs.client().whenEnded(begun.job()));
    assertThat(ended.error()).isEmpty();
    return ended.counters();
  }
}
