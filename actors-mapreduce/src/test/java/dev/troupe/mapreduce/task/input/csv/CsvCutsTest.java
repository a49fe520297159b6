package dev.troupe.mapreduce.task.input.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputPiece;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.ReadFile;
import dev.troupe.mapreduce.task.input.SplitText;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A divided file of CSV reads as a whole one. {@code -Dcsv.seeds=N} draws more files. */
class CsvCutsTest {

  private static final List<String> USUAL =
      List.of("a", "12", "", "b c", "5\" disk", "é", "\"x\"\"\"", "\"\"", "\"q\"", "\"a~ b~ c\"");
  private static final List<String> BREAKS =
      List.of("\"\n\"", "\"1~2\r\n3~4\n\"", "\"\"\"\n\"\"\"", "\"\r\"", "\"~\n\n~\"\"~\"");
  private static final List<String> RARE =
      List.of("\"open", "\"a\"b", " s~ t", " s", "~", "\n", "\r", "\\N", "\"\\\"\"", "\ufeff\"");
  private static final List<String> OPTIONS =
      List.of(
          "csv.header=false",
          "csv.uneven=true",
          "csv.quote=none",
          "csv.trim=true",
          "csv.skip-lines=1",
          "csv.repeated-header=skip",
          "input.malformed=replace");

  @Test
  void rowsPlacesCountersAndErrorsAreThoseOfOneTask() throws IOException {
    int seeds = Integer.getInteger("csv.seeds", 120);
    int divided = 0;
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed * 7919L);
      List<String> parameters = new ArrayList<>(List.of("csv.scan-bytes=1000000"));
      parameters.add("job.skip-bad-records=" + random.nextBoolean());
      OPTIONS.stream().filter(option -> random.nextInt(8) == 0).forEach(parameters::add);
      Charset charset = List.of(UTF_8, UTF_8, UTF_8, ISO_8859_1, UTF_16).get(random.nextInt(5));
      if (charset.equals(ISO_8859_1) && random.nextBoolean()) {
        parameters.add("input.encoding=windows-1252");
      }
      byte[] file = draw(random).getBytes(charset);
      JobSpec job = ReadFile.job(InputKind.TABLE, parameters.toArray(String[]::new));
      Split whole = FileList.whole("/f", file.length);
      List<CsvCuts> cuts = cuts(job, file, random);
      if (!cuts.isEmpty()) {
        divided++;
        Map<String, String> planned = new TreeMap<>(job.parameters());
        planned.putAll(CsvCuts.parameters(cuts));
        assertThat(read(job.withParameters(planned), file, cuts.get(0).splits(), random))
            .as("seed %s with %s", seed, parameters)
            .isEqualTo(read(job, file, List.of(whole), random));
      }
    }
    assertThat(divided).isGreaterThan(seeds / 4);
  }

  @Test
  void plannerDividesALargeFileAsFarAsItMayRead() {
    byte[] file = ("id,note\n" + "1,\"two\nlines\"\n".repeat(3_000_000)).getBytes(UTF_8);
    assertThat(plan(file, 4, "csv.scan-bytes=1000000000"))
        .hasSize(3)
        .allMatch(split -> (split.end() - 8) % 14 == 0);
    assertThat(plan(file, 16, "csv.scan-bytes=2000000"))
        .last()
        .matches(split -> split.start() > 0 && split.length() > file.length / 2);
    assertThat(plan(file, 1, "csv.scan-bytes=1000000000"))
        .as("on any cluster")
        .isEqualTo(plan(file, 64, "csv.scan-bytes=1000000000"));
    assertThat(plan(file, 4)).as("for a mapper of the user's").hasSize(1);
  }

  private static List<Split> plan(byte[] file, int slots, String... parameters) {
    FileTree.Entry entry = new FileTree.Entry("/f", FileTree.Kind.PLAIN, file.length, 16 << 20);
    SplitPlan plan =
        new SplitPlan(ReadFile.job(InputKind.TABLE, parameters), List.of(entry), slots, true);
    List<CsvCuts> cuts =
        plan.cuts(
                Set.of("/f"),
                range ->
                    completedFuture(
                        Arrays.copyOfRange(file, (int) range.start(), (int) range.end())))
            .toCompletableFuture()
            .join();
    return plan.tasks(Set.of("/f"), cuts, 99).stream().map(task -> task.get(0)).toList();
  }

  /** A tilde stands for the separator. */
  private static String draw(Random random) {
    String ending = random.nextBoolean() ? "\n" : "\r\n";
    String header = random.nextBoolean() ? "one~two~three" : "\"one\"~\"t\nwo\"~three";
    StringBuilder text = new StringBuilder(random.nextInt(4) == 0 ? "\ufeff" : "");
    text.append(header).append(ending);
    int plainRows = random.nextInt(60);
    int rarity = 10 << random.nextInt(6);
    for (int row = 0; row < 100; row++) {
      for (int field = 0; field < 3; field++) {
        List<String> from =
            row < plainRows
                ? USUAL.subList(0, 4)
                : random.nextInt(rarity) == 0 ? RARE : random.nextInt(3) == 0 ? BREAKS : USUAL;
        text.append(from.get(random.nextInt(from.size()))).append(field < 2 ? "~" : ending);
      }
      if (row >= plainRows && random.nextInt(rarity) == 0) {
        text.append(random.nextBoolean() ? header : "x~ y~ z").append(ending);
      }
    }
    text.setLength(text.length() - random.nextInt(3));
    return text.toString().replace('~', ",,;\t|".charAt(random.nextInt(5)));
  }

  /** The smallest splits put a cut before each row. */
  private static List<CsvCuts> cuts(JobSpec job, byte[] file, Random random) {
    long size = random.nextBoolean() ? 1 : 1 + random.nextInt(300);
    byte[] top = Arrays.copyOf(file, Math.min(file.length, 600 + random.nextInt(200)));
    return CsvCutFinder.of(job, FileList.whole("/f", file.length), top, size).stream()
        .map(
            finder -> {
              while (!finder.isDone()) {
                int from = (int) finder.position();
                int to = Math.min(file.length, from + 1 + random.nextInt(50));
                finder.take(Arrays.copyOfRange(file, from, to));
              }
              return finder.cuts();
            })
        .filter(found -> !found.cuts().isEmpty())
        .toList();
  }

  private static List<String> read(JobSpec job, byte[] file, List<Split> splits, Random random)
      throws IOException {
    List<String> seen = new ArrayList<>();
    BadInput bad = new BadInput("/f", job.skipBadRecords());
    bad.onSkip((place, cause) -> seen.add(place + ": " + cause));
    byte[] head = Arrays.copyOf(file, Math.min(file.length, Inputs.headBytes(job)));
    for (Split split : splits) {
      InputPiece piece =
          new InputPiece(split, head, SplitText.of(file, Inputs.cut(job, split, head), random));
      try (Rows rows = TableInput.text(job, piece, bad)) {
        while (rows.next()) {
          seen.add(
              rows.key() + rows.where() + Arrays.toString(rows.value()) + rows.columns().size());
        }
      } catch (FaultException e) {
        seen.add(e.getMessage());
        break;
      }
    }
    seen.add(bad.counters().toString());
    return seen;
  }
}
