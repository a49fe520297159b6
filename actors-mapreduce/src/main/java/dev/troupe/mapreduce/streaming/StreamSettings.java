package dev.troupe.mapreduce.streaming;

import static java.util.Map.entry;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.InputParameters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The parameters of a streaming job, under the names that Hadoop has or had for them. */
final class StreamSettings {
  static final String NAME = "mapreduce.job.name";
  static final String TIMEOUT = "mapreduce.task.timeout";
  static final String COMPRESS = "mapreduce.output.fileoutputformat.compress";
  static final String CODEC = "mapreduce.output.fileoutputformat.compress.codec";
  static final String COMPARATOR = "mapreduce.job.output.key.comparator.class";
  static final String COMPARATOR_OPTIONS = "mapreduce.partition.keycomparator.options";
  static final String PARTITIONER_OPTIONS = "mapreduce.partition.keypartitioner.options";
  static final String MIN_SPLIT = "mapreduce.input.fileinputformat.split.minsize";
  static final String MAX_SPLIT = "mapreduce.input.fileinputformat.split.maxsize";
  static final String MAX_GROWTH = "stream.max-growth-bytes";

  static final String KEY_SEPARATOR = "mapreduce.map.output.key.field.separator";
  static final String OUTPUT_SEPARATOR = "mapreduce.output.textoutputformat.separator";

  private static final long DEFAULT_MAX_GROWTH = 8L << 30;

  /** The names of Hadoop 1, which many scripts still use, by the current ones. */
  static final Map<String, String> OLD_NAMES =
      Map.ofEntries(
          entry(NAME, "mapred.job.name"),
          entry(MIN_SPLIT, "mapred.min.split.size"),
          entry(MAX_SPLIT, "mapred.max.split.size"),
          entry(TIMEOUT, "mapred.task.timeout"),
          entry(COMPRESS, "mapred.output.compress"),
          entry(CODEC, "mapred.output.compression.codec"),
          entry(COMPARATOR, "mapred.output.key.comparator.class"),
          entry(COMPARATOR_OPTIONS, "mapred.text.key.comparator.options"),
          entry(PARTITIONER_OPTIONS, "mapred.text.key.partitioner.options"),
          entry(KEY_SEPARATOR, "map.output.key.field.separator"),
          entry(OUTPUT_SEPARATOR, "mapred.textoutputformat.separator"),
          entry(StreamingJob.PARTITIONER, "mapred.partitioner.class"),
          entry(StreamingJob.REDUCES, "mapred.reduce.tasks"),
          entry("mapreduce.job.id", "mapred.job.id"),
          entry("mapreduce.task.id", "mapred.tip.id"),
          entry("mapreduce.task.attempt.id", "mapred.task.id"),
          entry("mapreduce.task.ismap", "mapred.task.is.map"),
          entry("mapreduce.task.partition", "mapred.task.partition"),
          entry("mapreduce.map.input.file", "map.input.file"),
          entry("mapreduce.map.input.start", "map.input.start"),
          entry("mapreduce.map.input.length", "map.input.length"),
          entry("mapreduce.output.fileoutputformat.outputdir", "mapred.output.dir"));

  private final Parameters parameters;

  StreamSettings(Parameters given) {
    Map<String, String> all = new TreeMap<>(given.asMap());
    OLD_NAMES.forEach((name, old) -> all.computeIfAbsent(name, absent -> all.get(old)));
    parameters = new Parameters(all);
  }

  /** Whether a value names this class of Hadoop, in any of its packages or without one. */
  static boolean namesClass(String value, String simpleName) {
    return value.matches("(org\\.apache\\.hadoop\\.[a-z.]+\\.)?" + simpleName);
  }

  /** Throws an {@link IllegalArgumentException} for a wrong value. */
  void check() {
    for (String name : List.of("map.input", "map.output", "reduce.input", "reduce.output")) {
      if (!get("stream." + name, "text").equalsIgnoreCase("text")) {
        throw new IllegalArgumentException("stream." + name + " can only be text");
      }
    }

    combinerOutput();
    offsetSeparator();
    failsOnExitStatus();
    maxGrowth();
  }

  Map<String, String> all() {
    return parameters.asMap();
  }

  Optional<String> find(String name) {
    return Optional.ofNullable(all().get(name));
  }

  String required(String name) {
    return parameters.get(name);
  }

  String get(String name, String otherwise) {
    return parameters.get(name, otherwise);
  }

  long number(String name, long otherwise) {
    return parameters.get(name, otherwise);
  }

  boolean flag(String name, boolean otherwise) {
    String value = get(name, String.valueOf(otherwise)).strip();
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw new IllegalArgumentException(name + " must be true or false, not '" + value + "'");
    }
    return Boolean.parseBoolean(value);
  }

  /** What stands between a line's offset and the line, if the mapper is to get the offset. */
  Optional<byte[]> offsetSeparator() {
    return flag("stream.map.input.ignoreKey", true)
        ? Optional.empty()
        : Optional.of(separator("stream.map.input.field.separator"));
  }

  PairFormat mapperOutput() {
    return outputOf("map");
  }

  byte[] reducerInputSeparator() {
    return separator("stream.reduce.input.field.separator");
  }

  PairFormat reducerOutput() {
    return outputOf("reduce");
  }

  /**
   * A combiner prints as a reducer does, but its keys are the mapper's. Hadoop would cut them to
   * the reducer's number of fields, and so lose their order.
   */
  PairFormat combinerOutput() {
    return reducerOutput().hasSeparatorOf(mapperOutput()) ? mapperOutput() : reducerOutput();
  }

  private PairFormat outputOf(String phase) {
    String separator = "stream." + phase + ".output.field.separator";
    String fields = "stream.num." + phase + ".output.key.fields";
    return new PairFormat(nonEmptySeparator(separator), Math.max(1, number(fields, 1)));
  }

  byte[] keyFieldSeparator() {
    return nonEmptySeparator(KEY_SEPARATOR);
  }

  /** Between key and value in the job's output. */
  byte[] outputSeparator() {
    return separator(OUTPUT_SEPARATOR);
  }

  private byte[] separator(String name) {
    return get(name, "\t").getBytes(StandardCharsets.UTF_8);
  }

  private byte[] nonEmptySeparator(String name) {
    byte[] separator = separator(name);
    if (separator.length == 0) {
      throw new IllegalArgumentException(name + " must not be empty");
    }
    return separator;
  }

  boolean failsOnExitStatus() {
    return flag("stream.non.zero.exit.is.failure", true);
  }

  String reporterPrefix() {
    return get("stream.stderr.reporter.prefix", "reporter:");
  }

  /** How many more bytes a program may print than it was given. */
  long maxGrowth() {
    return number(MAX_GROWTH, DEFAULT_MAX_GROWTH);
  }

  int maxLine() {
    return InputParameters.maxRecord(parameters);
  }
}
