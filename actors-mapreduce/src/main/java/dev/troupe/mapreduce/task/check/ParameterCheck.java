package dev.troupe.mapreduce.task.check;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.streaming.HadoopProperties;
import dev.troupe.mapreduce.task.AttemptPolicy;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a parameter that seems meant for Troupe, but would have no effect. A job may read any
 * name, so a name that its classes have as a constant counts as its own.
 */
public final class ParameterCheck {
  /** Lists further names that the job reads itself, with commas between them. */
  private static final String OWN = "job.own-parameters";

  private static final String OURS =
      """
      job.reducers job.split-bytes job.attempts job.silence-seconds job.limit-seconds
      job.key job.heap-megabytes job.skip-bad-records job.check-classes record.max-bytes input.kind
      input.field input.reader input.encoding input.malformed input.unpack
      input.max-unpacked-bytes input.share-tasks input.ignore-table-log input.partition-time-zone
      job.own-parameters job.share-side-files input.ignore-skipped input.repeat-files input.binary
      input.duplicate-fields csv.repeated-header output.raw-text
      output.types-like job.task-state job.join-keys input.absent-columns job.join-filter input.own-replica
      output.compression csv.header csv.separator
      csv.quote csv.escape csv.skip-lines csv.uneven csv.multiline csv.scan-bytes csv.null input.decimal input.date-format input.timestamp-format input.time-zone
      output.where output.allow-empty output.change-columns
      output.mode output.add-columns output.kind output.folders-by output.timestamps output.times
      output.ignore-properties input.first-year output.separator output.decimal csv.trim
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

  /** Set by Troupe itself, followed by a name of the user's, or Hadoop's without an effect. */
  private static final Pattern OPEN =
      Pattern.compile(
          "(?s)job\\.([a-z-]+\\..*|(needs|group|files)-.*|restarted)|output\\.(type|where)\\..*|stream\\.(env\\..*|tmpdir|memory\\.limit)");

  private static final Pattern OUR_GROUP = Pattern.compile("(job|csv|input|output|record)\\..*");
  private static final Pattern RESERVED = Pattern.compile(OUR_GROUP + "|(stream|troupe)\\..*");
  private static final Pattern OF_TABLES =
      Pattern.compile(
          "input\\.(decimal|date-format|timestamp-format|time-zone|first-year|absent-columns)|csv\\.(null|trim)");
  private static final int LONG_NAME = 12;

  private ParameterCheck() {}

  /** Throws an {@link InvalidJobException} for a wrong name among those given to a job or chain. */
  public static void checkNames(Class<?> code, Map<String, String> given) {
    boolean builtIn =
        code.getName().matches("dev\\.troupe\\.mapreduce\\.(jobs|task\\.table|upkeep)\\..*");
    for (String name : given.keySet()) {
      if (isUnknown(name)) {
        Optional<String> meant = meant(name).or(() -> builtIn ? inGroup(name) : Optional.empty());
        if ((meant.isPresent() || RESERVED.matcher(name).matches()) && !isOwn(name, code, given)) {
          throw unknown(name, meant);
        }
      }
    }
    String mode = given.getOrDefault(WriteMode.PARAMETER, WriteMode.FAIL.word());
    if (WriteMode.named(mode).isEmpty() && !isOwn(WriteMode.PARAMETER, code, given)) {
      throw new InvalidJobException(WriteMode.PARAMETER + ": " + WriteMode.unknown(mode));
    }
  }

  /** Code has each name that it sets, so among those only a slip of the finger is refused. */
  public static void checkSetByCode(Map<String, String> all, Map<String, String> given) {
    for (String name : all.keySet()) {
      if (!given.containsKey(name)
          && isUnknown(name)
          && RESERVED.matcher(name).matches()
          && misspelt(name).isPresent()
          && !isListed(name, all)) {
        throw unknown(name, misspelt(name));
      }
    }
  }

  /** Throws an {@link InvalidJobException} for a parameter that none of a run's jobs looks at. */
  public static void checkEffect(Class<?> code, Map<String, String> given, List<JobSpec> jobs) {
    List<JobSpec> inputs = jobs.stream().flatMap(job -> MapperInputs.of(job).stream()).toList();
    for (String name : given.keySet()) {
      List<Optional<String>> causes = inputs.stream().map(job -> whyIdle(name, job)).toList();
      if (!causes.isEmpty()
          && causes.stream().allMatch(Optional::isPresent)
          && !isOwn(name, code, given)) {
        throw new InvalidJobException(name + " has no effect, because " + causes.get(0).get());
      }
    }
  }

  private static Optional<String> whyIdle(String name, JobSpec job) {
    InputKind kind = InputKinds.of(job);
    String cause = null;
    if (isUnknown(name) || kind == InputKind.READER) {
      return Optional.empty();
    } else if (name.equals(UnseenColumns.ABSENT)
        && job.parameters().containsKey(AbsentField.FIELD)) {
      return Optional.empty();
    } else if (OF_TABLES.matcher(name).matches() && kind != InputKind.TABLE) {
      cause = "the job reads no table; a mapper of a record does, or -D input.kind=table";
    } else if (name.startsWith("csv.") && kind != InputKind.TABLE && kind != InputKind.CSV) {
      cause = "the job reads no CSV; -D input.kind=csv does";
    } else if (name.startsWith("stream.") && !job.mapper().contains(".streaming.")) {
      cause = "the job is no streaming job";
    } else if (name.equals("input.field")
        && !job.mapper().startsWith(Grep.class.getPackageName())) {
      cause = "only wordcount, index and grep take it";
    }
    return Optional.ofNullable(cause);
  }

  private static boolean isUnknown(String name) {
    return !KNOWN.contains(name)
        && (!OPEN.matcher(name).matches()
            || KNOWN.contains(name.replace('.', '-').replaceFirst("-", ".")));
  }

  private static boolean isOwn(String name, Class<?> code, Map<String, String> given) {
    return isListed(name, given) || CodeConstants.have(code, name);
  }

  private static boolean isListed(String name, Map<String, String> parameters) {
    return TableParameters.names(parameters.getOrDefault(OWN, "")).contains(name);
  }

  private static InvalidJobException unknown(String name, Optional<String> meant) {
    return new InvalidJobException(
        "Troupe has no parameter %s; %s If the job reads it itself, say -D %s=%s"
            .formatted(
                name,
                meant
                    .map("did you mean %s?"::formatted)
                    .orElse("the nearest is " + nearest(name) + "."),
                OWN,
                name));
  }

  private static Optional<String> meant(String name) {
    return Optional.ofNullable(SYNONYMS.get(name))
        .or(() -> misspelt(name))
        .or(() -> KNOWN.stream().filter(known -> isRelated(name, known)).findFirst());
  }

  private static Optional<String> misspelt(String name) {
    String letters = letters(name);
    return Optional.of(nearest(name))
        .filter(
            known -> distance(letters, letters(known)) <= (letters.length() < LONG_NAME ? 1 : 2));
  }

  private static String nearest(String name) {
    return Collections.min(
        KNOWN, Comparator.comparingInt(known -> distance(letters(name), letters(known))));
  }

  /** The parameter that has this name behind its group's, as {@code job.reducers} has. */
  private static Optional<String> inGroup(String name) {
    return KNOWN.stream().filter(known -> known.endsWith("." + name)).findFirst();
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
