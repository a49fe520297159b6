package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.Filters.between;
import static dev.troupe.mapreduce.formats.Filters.is;
import static dev.troupe.mapreduce.formats.Filters.where;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A declared filter skips the files under folders that fail it, but never a row that matches. */
class FolderSkippingTest {
  record Sale(long id, Optional<Long> shopId, Optional<String> town) {}

  /** Tests no row, so its output shows what was read. */
  static class Ids implements Job, Mapper<Long, Sale, Long, Nothing> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Ids.class).mapOnly();
    }

    @Override
    public void map(Long position, Sale sale, Context<Long, Nothing> context) {
      context.emit(sale.id(), Nothing.NOTHING);
    }
  }

  private record Result(List<Long> ids, long skippedFiles, long skippedGroups) {}

  private final TableJobs jobs;

  FolderSkippingTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  private Result run(String input, String... parameters) throws Exception {
    Path output = jobs.folder().resolve(UUID.randomUUID().toString());
    Map<String, Long> counters =
        LocalRunner.run(
            JobBuilder.describe(
                new Ids(),
                List.of(jobs.folder().resolve(input).toString()),
                output.toString(),
                TableJobs.map(parameters),
                Optional.empty()),
            getClass().getClassLoader());
    return new Result(
        lines(output).stream().map(String::strip).map(Long::valueOf).sorted().toList(),
        counters.getOrDefault(Counters.SKIPPED_FILES, 0L),
        counters.getOrDefault(Counters.SKIPPED_ROW_GROUPS, 0L));
  }

  private void parquet(String name, List<Column> columns, Object... row) throws IOException {
    Map<String, String> parameters = Map.of("output.compression", "none");
    try (RowWriter out =
        BinaryFormat.named(BinaryFormat.PARQUET)
            .writer(
                JobBuilder.describe(new Ids(), List.of("/a"), "/b", parameters, Optional.empty()),
                columns,
                Files.newOutputStream(jobs.file(name, "")))) {
      out.write(row);
    }
  }

  private void gzip(String name, String text) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(jobs.file(name, "")))) {
      out.write(text.getBytes(UTF_8));
    }
  }

  @Test
  void seededTablesKeepEveryMatchingRow() throws Exception {
    Random random = new Random(Long.getLong("seed", 1));
    List<Long> shops = List.of(-1L, 2L, 9L, 10L);
    List<String> towns = List.of("a/b", "NULL", "10", "9", "é");
    List<Sale> sales = new ArrayList<>();
    for (long id = 0; id < 30; id++) {
      Long shop = random.nextInt(5) == 0 ? null : shops.get(random.nextInt(shops.size()));
      String town = random.nextInt(5) == 0 ? null : towns.get(random.nextInt(towns.size()));
      String path =
          String.join(
                  "/",
                  "in",
                  FolderColumns.name("Shop ID", shop),
                  FolderColumns.name("town", town),
                  "f")
              + id;
      long own = shops.get(random.nextInt(shops.size()));
      int format = random.nextInt(6);
      switch (format) {
        case 0 -> jobs.file(path, "id\n" + id + "\n");
        case 1 -> parquet(path, List.of(Column.of("id", Kind.LONG)), id);
        case 2 -> gzip(path, "id,other\n" + id + ",0\n");
        case 3 -> jobs.file(path, "id,shop_id\n" + id + "," + own + "\n");
        case 4 -> jobs.file(path, "{\"id\":" + id + ",\"shopId\":" + own + "}\n");
        default ->
            parquet(
                path, List.of(Column.of("id", Kind.LONG), Column.of("SHOPID", Kind.LONG)), id, own);
      }
      sales.add(
          new Sale(
              id,
              format < 3 ? Optional.ofNullable(shop) : Optional.of(own),
              Optional.ofNullable(town)));
    }
    long skipped = 0;
    for (int i = 0; i < Integer.getInteger("filters", 12); i++) {
      Term shop = Filters.random("shopId", shops, random);
      Term town = Filters.random("town", towns, random);
      Result result = run("in", where(shop, town));
      skipped += result.skippedFiles();
      assertThat(result.ids())
          .as("%s and %s", shop, town)
          .hasSize((int) (sales.size() - result.skippedFiles() - result.skippedGroups()))
          .containsAll(
              sales.stream()
                  .filter(sale -> shop.holds(sale.shopId().orElse(null)))
                  .filter(sale -> town.holds(sale.town().orElse(null)))
                  .map(Sale::id)
                  .toList());
    }
    assertThat(skipped).isPositive();
  }

  @Test
  void everyFormatButJsonIsSkipped() throws Exception {
    StringBuilder many = new StringBuilder("id,noise\n");
    new Random(1).longs(30_000).forEach(noise -> many.append("0,").append(noise).append('\n'));
    jobs.file("in/shop_id=1/long.csv", many.toString());
    gzip("in/shop_id=1/long.csv.gz", many.toString());
    BinaryFilesTest.avro(jobs.file("in/shop_id=1/a.avro", ""), "null", 10_000);
    byte[] noise = new byte[100_000];
    new Random(1).nextBytes(noise);
    parquet(
        "in/shop_id=1/long",
        List.of(Column.of("id", Kind.LONG), Column.of("noise", Kind.BYTES)),
        0L,
        noise);
    parquet("in/shop_id=__HIVE_DEFAULT_PARTITION__/a", List.of(Column.of("id", Kind.LONG)), 0L);
    jobs.file("in/shop_id=1/rows.jsonl", "{\"id\":1}\n{\"id\":2,\"shop_id\":2}\n");
    jobs.file("in/shop_id=02/a.csv", "id\n3\n");

    assertThat(run("in", where(is("shopId", 2L)), "input.absent-columns=town"))
        .isEqualTo(new Result(List.of(1L, 2L, 3L), 5, 0));
  }

  @Test
  void csvWithoutAHeaderHasTheFirstComponents() throws Exception {
    jobs.file("in/shopId=1/a", "1\n");
    jobs.file("in/shopId=1/b", "2,2\n");
    jobs.file("uneven/shopId=1/a", "1\n2,2\n");

    assertThat(run("in", "csv.header=false", where(is("shopId", 2L))))
        .isEqualTo(new Result(List.of(2L), 1, 0));
    assertThat(run("uneven", "csv.header=false", "csv.uneven=true", where(is("shopId", 2L))).ids())
        .contains(2L);
  }

  @Test
  void aFilterThatSkipsAllLeavesAnEmptyOutput() throws Exception {
    jobs.file("in/day=2026-12-01/a", "id\n1\n");
    String later = where(between("day", LocalDate.of(2027, 1, 1), null));

    assertThat(run("in", later, "input.absent-columns=shopId,town"))
        .isEqualTo(new Result(List.of(), 1, 0));
  }

  @Test
  void aFolderThatDoesNotFitStillFailsTheJob() throws Exception {
    jobs.file("in/shopId=first/a", "id\n1\n");

    assertThatThrownBy(() -> run("in", where(is("shopId", 2L))))
        .hasMessageContainingAll("shopId=first", "is no number");
  }

  @Test
  void aFolderWithTheVeryNameWinsOverAColumnWithALikeOne() throws Exception {
    List<Column> columns = List.of(Column.of("_id", Kind.LONG));
    parquet("in/id=7/a", columns, 1L);
    parquet("in/id=8/a", columns, 7L);
    jobs.file("in/id=9/a", "_id\n7\n");

    assertThat(run("in").ids()).containsExactly(7L, 8L, 9L);
    assertThat(run("in", where(is("id", 7L)))).isEqualTo(new Result(List.of(7L), 2, 0));
  }
}
