package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.rows.RowReader;
import dev.troupe.mapreduce.task.scan.RowScanner;
import dev.troupe.mapreduce.task.scan.Scannable;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Scanned rows give the records, places, counters and errors of the general readers. {@code
 * -Dcsv.seeds=N} draws more files.
 */
class PlainRowsTest {

  private static final int SEEDS = Integer.getInteger("csv.seeds", 100);

  enum Size {
    S,
    XL
  }

  record Sale(
      long id,
      Optional<String> note,
      Optional<BigDecimal> price,
      Optional<LocalDate> day,
      Optional<Size> size,
      Optional<Boolean> paid,
      Optional<List<Integer>> tags,
      Optional<String> shop) {
    Sale {
      if (id == 13) {
        throw new IllegalArgumentException("unlucky");
      }
    }
  }

  record Few(Optional<Integer> id, String note, double price) {}

  private static final List<String> NAMES =
      List.of("id", "note", "price", "other", "day", "size", "paid", "tags");

  /** For each column its usual values, with a bar between them. An apostrophe is a quote. */
  private static final List<String> OF_CSV =
      List.of(
          "1|-20|13|4000000000|'7'",
          "a|Zoë|b c||''|'x~ y'|'say ''hi'''|'two\nlines'|'\r\n\r'|NA|名前",
          "1.50|3|-0.25|1.234|0.1234567890123456|1e3",
          "x||'q~'| y|id",
          "2026-01-31|2024-02-29||2026/1/2",
          "S|xl|",
          "true|False|y|",
          "[1]||'[1,2]'");

  private static final List<String> ODD_CSV =
      List.of("", " ", " 5", "\\N", "'\\''", "5' x", "'a'b", "'", "~", "\n", "\r", "x", "-0", "\0");
  private static final List<String> OF_JSON =
      List.of(
          "1|-20|13|4000000000|'7'",
          "'a'|'Zoë'|''|null|'\\u00e9\\n\\''|5|true",
          "1.50|3|-0.25|'2.5'|0.1234567890123456|1e3|12345678901234567",
          "{}|[ ]|{'a': [1, {'a':2}], 'b':{'a':'}'}}|'\\\\'|-1.5E+7",
          "'2026-01-31'|null|'2026/1/2'",
          "'S'|'xl'|null",
          "true|false|'true'|null",
          "[1]|null|[1, 2]");
  private static final List<String> ODD_JSON =
      List.of(
          "",
          "01",
          "1.",
          "-",
          "-0",
          "1e",
          "NaN",
          "nul",
          "truex",
          "'\t'",
          "'\\x'",
          "'\\u12'",
          "'",
          "[1,]",
          "[1 2]",
          "{'a':1,'a':2}",
          "{'a':1,'\\u0061':2}",
          "{'a'}",
          "{,}",
          "[}",
          "1,'id':2",
          "1,'ID':2",
          "1,'shop':'own'",
          "1,'é':1",
          "1}",
          "1,",
          "\t1",
          "\n",
          "\r",
          "1e99999999999");
  private static final List<String> OPTIONS =
      List.of(
          "csv.null=NA,",
          "csv.null=NA",
          "csv.quote=none",
          "csv.quote=double",
          "csv.multiline=false",
          "csv.repeated-header=skip",
          "input.decimal=comma",
          "input.malformed=replace",
          "input.encoding=latin1",
          "input.duplicate-fields=last",
          "record.max-bytes=130");

  private int scanned;

  @Test
  void csv() throws IOException {
    compare(PlainRowsTest::drawCsv, List.of(Sale.class, Few.class, Rows.class));
  }

  @Test
  void jsonLines() throws IOException {
    compare(PlainRowsTest::drawJson, List.of(Sale.class, Few.class));
  }

  private void compare(Function<Random, String> draw, List<Type> types) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed * 7919L);
      List<String> parameters = new ArrayList<>();
      parameters.add("job.skip-bad-records=" + (random.nextInt(5) > 0));
      OPTIONS.stream().filter(option -> random.nextInt(10) == 0).forEach(parameters::add);
      if (!parameters.contains("csv.quote=none") && random.nextInt(8) == 0) {
        parameters.add("csv.escape=backslash");
      }
      JobSpec job = ReadFile.job(InputKind.TABLE, parameters.toArray(String[]::new));
      byte[] file =
          draw.apply(random).replace('\'', '"').getBytes(seed % 7 == 0 ? ISO_8859_1 : UTF_8);
      String path = random.nextBoolean() ? "/f" : "/shop=Oslo/f";
      int cut = random.nextInt(file.length);
      Split split =
          switch (random.nextInt(6)) {
            case 0 -> new Split(path, 0, cut, file.length);
            case 1 -> new Split(path, cut, file.length, file.length);
            default -> FileList.whole(path, file.length);
          };
      Type type = types.get(random.nextInt(types.size()));
      assertThat(read(job, file, split, type, true))
          .as("seed %s with %s", seed, parameters)
          .isEqualTo(read(job, file, split, type, false));
    }
    assertThat(scanned).isGreaterThan(5 * SEEDS);
  }

  private static String pick(Random random, String values, List<String> odd, int rarity) {
    List<String> from = random.nextInt(rarity) == 0 ? odd : List.of(values.split("\\|", -1));
    return from.get(random.nextInt(from.size()));
  }

  private static String drawCsv(Random random) {
    String ending = random.nextBoolean() ? "\n" : "\r\n";
    boolean quotesAll = random.nextInt(4) == 0;
    String header = quotesAll ? "'" + String.join("'~'", NAMES) + "'" : String.join("~", NAMES);
    StringBuilder text = new StringBuilder(header + ending);
    int rarity = 10 << random.nextInt(6);
    for (int row = random.nextInt(50) == 0 ? -2_000 : 0; row < 80; row++) {
      List<String> fields = new ArrayList<>();
      for (String values : OF_CSV) {
        String field = pick(random, values, ODD_CSV, rarity);
        fields.add(quotesAll && !field.contains("'") && row % 9 > 0 ? "'" + field + "'" : field);
      }
      List<String> odd = List.of(header, "", "~~~~~~~", "1~ a~ 2~ b~~~~", "''~~~ ~~~~");
      text.append(
          random.nextInt(rarity) == 0 ? odd.get(random.nextInt(5)) : String.join("~", fields));
      text.append(ending);
    }
    return text.toString().replace('~', ",,;\t".charAt(random.nextInt(4)));
  }

  private static String drawJson(Random random) {
    StringBuilder text = new StringBuilder();
    String space = random.nextBoolean() ? "" : " ";
    int rarity = 10 << random.nextInt(6);
    for (int row = random.nextInt(50) == 0 ? -2_000 : 0; row < 80; row++) {
      List<String> fields = new ArrayList<>();
      for (int i = 0; i < NAMES.size(); i++) {
        String name = random.nextInt(rarity) == 0 ? NAMES.get(i) + "_" : NAMES.get(i);
        if (random.nextInt(i < 3 ? rarity : 5) > 0) {
          fields.add("'" + name + "':" + space + pick(random, OF_JSON.get(i), ODD_JSON, rarity));
        }
      }
      if (random.nextInt(10) == 0) {
        Collections.shuffle(fields, random);
      }
      text.append('{').append(String.join("," + space, fields)).append('}');
      text.append(pick(random, "\n|\n|\r\n| \n", List.of("\r", "\n\n", "", "x\n"), rarity));
    }
    return text.toString();
  }

  /** With {@code Rows} for the type it takes all values, as a conversion does. */
  private List<String> read(JobSpec job, byte[] file, Split split, Type type, boolean scans)
      throws IOException {
    List<String> seen = new ArrayList<>();
    BadInput bad = new BadInput(split.path(), job.skipBadRecords());
    bad.onSkip((place, cause) -> seen.add(place + ": " + cause));
    byte[] head = Arrays.copyOf(file, Math.min(file.length, Inputs.headBytes(job)));
    InputPiece piece =
        new InputPiece(
            split, head, SplitText.of(file, Inputs.cut(job, split, head), new Random(1)));
    try (TextRows rows = (TextRows) TableInput.text(job, piece, bad)) {
      Rows given = scans ? rows : unscanned(rows);
      if (type == Rows.class) {
        while (given.next()) {
          note(seen, rows, Arrays.toString(given.value()));
        }
      } else {
        try (RowReader reader =
            RowReader.of(type, given, split.path(), new Parameters(job.parameters()), bad)) {
          while (reader.next()) {
            note(seen, rows, reader.value());
          }
        }
      }
      seen.add(rows.bytesRead() + " " + bad.counters());
    } catch (FaultException e) {
      seen.add(e.getMessage());
    }
    return seen;
  }

  private void note(List<String> seen, TextRows rows, Object value) {
    RowScanner scanner = rows.scanner;
    scanned += scanner != null && scanner.hasCurrent() ? 1 : 0;
    seen.add(rows.key() + " " + rows.where() + " " + value);
  }

  /** Takes the scanner away, as a record's reader does, and does not use it. */
  private static Rows unscanned(TextRows rows) {
    return (Rows)
        Proxy.newProxyInstance(
            Rows.class.getClassLoader(),
            new Class<?>[] {Rows.class},
            (proxy, method, arguments) -> {
              var unused = ((Scannable) rows).scanner();
              try {
                return method.invoke(rows, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
