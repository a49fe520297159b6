package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.streaming.HadoopProperties;
import dev.troupe.mapreduce.task.input.InputKinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds parameters that seem meant for Troupe, but have no effect. It cannot refuse them, because
 * the job's own code may read any name.
 */
final class ParameterWarnings {

  private static final String OURS =
      """
      job.reducers job.split-bytes job.attempts job.silence-seconds job.limit-seconds
      job.key job.heap-megabytes job.skip-bad-records job.check-classes record.max-bytes input.kind
      input.field input.reader input.encoding input.malformed input.unpack
      input.max-unpacked-bytes input.share-tasks input.ignore-table-log input.partition-time-zone
      output.types-like job.task-state job.join-filter input.own-replica
      output.compression csv.header csv.separator
      csv.quote csv.escape csv.skip-lines csv.uneven csv.multiline csv.null input.decimal input.date-format input.timestamp-format input.time-zone
      output.mode output.add-columns output.kind output.folders-by output.timestamps output.times
      grep.pattern
      pagerank.iterations pagerank.damping-percent stream.mapper stream.combiner stream.reducer
      stream.max-growth-bytes stream.map.input.ignoreKey stream.non.zero.exit.is.failure
      stream.stderr.reporter.prefix stream.map.input stream.map.input.field.separator
      stream.map.output stream.map.output.field.separator stream.num.map.output.key.fields
      stream.reduce.input stream.reduce.input.field.separator stream.reduce.output
      stream.reduce.output.field.separator stream.num.reduce.output.key.fields
      """;

  private static final List<String> KNOWN =
      Stream.of(Stream.of(OURS.split("\\s+")), AttemptPolicy.names(), HadoopProperties.names())
          .flatMap(names -> names)
          .toList();

  /** The names that pandas, Spark and Python have for these parameters. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "csv.delimiter",
          "csv.separator",
          "csv.quoting",
          "csv.quote",
          "csv.skiprows",
          "csv.skip-lines",
          "input.charset",
          "input.encoding",
          "input.format",
          "input.kind",
          "output.format",
          "output.kind");

  /** Set by Troupe itself, or followed by a name of the user's. */
  private static final Pattern OPEN =
      Pattern.compile(
          "job\\.(output|file|folder|library|mapper|input|group|join|needs|convert|stage|chain|key|table)[.-].*|output\\.type\\..*|stream\\.env\\..*");

  private static final Pattern OUR_GROUP = Pattern.compile("(job|csv|input|output|record)\\..*");
  private static final Pattern RESERVED =
      Pattern.compile("(csv|stream|mapreduce|mapred|yarn|hadoop|dfs|fs|io|troupe)\\..*");

  private static final int LONG_NAME = 12;

  private ParameterWarnings() {}

  static List<String> of(JobSpec job) {
    List<String> warnings = new ArrayList<>();
    for (String name : job.parameters().keySet()) {
      if (!KNOWN.contains(name) && !OPEN.matcher(name).matches()) {
        Optional<String> meant = meant(name);
        if (meant.isPresent() || RESERVED.matcher(name).matches()) {
          warnings.add(
              "Troupe ignores the parameter "
                  + name
                  + meant.map("; did you mean %s?"::formatted).orElse(""));
        }
      }
    }
    String mode = job.parameters().getOrDefault(WriteMode.PARAMETER, WriteMode.FAIL.word());
    if (WriteMode.named(mode).isEmpty()) {
      warnings.add("Troupe ignores " + WriteMode.PARAMETER + ": " + WriteMode.unknown(mode));
    }
    return warnings;
  }

  /** Warns of a job that has parameters of CSV, but reads its files as plain lines. */
  static Optional<String> unusedCsv(JobSpec job) {
    return job.parameters().keySet().stream()
        .filter(name -> name.startsWith("csv."))
        .filter(
            name ->
                MapperInputs.of(job).stream().allMatch(one -> InputKinds.of(one) == InputKind.TEXT))
        .findFirst()
        .map(
            name ->
                name + " has no effect, because the job reads lines; -D input.kind=csv reads CSV");
  }

  private static Optional<String> meant(String name) {
    String letters = letters(name);
    ToIntFunction<String> distance = known -> distance(letters, letters(known));
    return Optional.ofNullable(SYNONYMS.get(name))
        .or(
            () ->
                KNOWN.stream()
                    .min(Comparator.comparingInt(distance))
                    .filter(
                        nearest ->
                            distance.applyAsInt(nearest) <= (letters.length() < LONG_NAME ? 1 : 2)))
        .or(() -> KNOWN.stream().filter(known -> isRelated(name, known)).findFirst());
  }

  /** As {@code csv.sep}, {@code job.heap-mb} and {@code csv.encoding} are to the right names. */
  private static boolean isRelated(String name, String known) {
    if (!OUR_GROUP.matcher(name).matches() || !OUR_GROUP.matcher(known).matches()) {
      return false;
    }
    return known.startsWith(name.split("[-_]", 2)[0])
        || name.startsWith(known)
        || known.endsWith(name.substring(name.indexOf('.')));
  }

  static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replace(".", "").replace("-", "").replace("_", "");
  }

  /** Levenshtein's, with a swap of neighbours as one edit. */
  static int distance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replace = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replace, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
