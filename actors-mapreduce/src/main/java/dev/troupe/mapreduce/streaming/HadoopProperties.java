package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.InputKinds;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Translates the properties of Hadoop that hold for every job into Troupe's parameters. */
public final class HadoopProperties {
  private static final long HADOOP_TIMEOUT_MILLIS = 600_000;
  private static final long LONGEST_SILENCE_SECONDS = 86_400;
  private static final long HADOOP_BLOCK_BYTES = 128 << 20;

  private static final List<String> OF_ALL_JOBS =
      List.of(
          StreamSettings.NAME,
          StreamingJob.REDUCES,
          StreamSettings.TIMEOUT,
          StreamSettings.COMPRESS,
          StreamSettings.CODEC,
          StreamSettings.MIN_SPLIT,
          StreamSettings.MAX_SPLIT);

  private static final List<String> OF_STREAMING =
      List.of(
          StreamingJob.PARTITIONER,
          StreamSettings.PARTITIONER_OPTIONS,
          HadoopPartitioner.LEADING_FIELDS,
          StreamSettings.COMPARATOR,
          StreamSettings.COMPARATOR_OPTIONS,
          StreamSettings.KEY_SEPARATOR,
          StreamSettings.OUTPUT_SEPARATOR);

  private final StreamSettings settings;

  public HadoopProperties(Parameters parameters) {
    settings = new StreamSettings(parameters);
  }

  /** Those that are honoured or refused here, also by their names in Hadoop 1. */
  public static Stream<String> names() {
    return Stream.concat(
        Stream.concat(OF_ALL_JOBS.stream(), OF_STREAMING.stream())
            .flatMap(name -> Stream.of(name, StreamSettings.OLD_NAMES.getOrDefault(name, name))),
        RefusedProperties.names());
  }

  /** Throws an {@link IllegalArgumentException} for one with which Hadoop's result would differ. */
  public void check() {
    Map<String, String> all = new TreeMap<>(settings.all());
    if (all.containsKey(InputKinds.READER)) {
      all.remove("textinputformat.record.delimiter"); // the job's own reader may honour it
    }
    RefusedProperties.check(all);
    for (String name : OF_STREAMING) {
      if (settings.find(name).isPresent() && settings.find(StreamingJob.MAPPER).isEmpty()) {
        throw new IllegalArgumentException(name + " can be set only for a streaming job");
      }
    }
  }

  public Optional<String> jobName() {
    return settings.find(StreamSettings.NAME);
  }

  /** Troupe's parameters that say the same. */
  public Map<String, String> translated() {
    Map<String, String> ours = new TreeMap<>();
    if (settings.find(StreamingJob.REDUCES).isPresent()) {
      ours.put("job.reducers", String.valueOf(settings.number(StreamingJob.REDUCES, 1)));
    }
    if (settings.find(StreamSettings.TIMEOUT).isPresent()) {
      ours.put("job.silence-seconds", String.valueOf(silenceSeconds(settings)));
    }
    compression(settings).ifPresent(name -> ours.put("output.compression", name));
    long min = settings.number(StreamSettings.MIN_SPLIT, 1);
    if (min > 1 || settings.find(StreamSettings.MAX_SPLIT).isPresent()) {
      long max = settings.number(StreamSettings.MAX_SPLIT, Long.MAX_VALUE);
      ours.put("job.split-bytes", String.valueOf(Math.max(min, Math.min(max, HADOOP_BLOCK_BYTES))));
    }
    return ours;
  }

  static long silenceSeconds(StreamSettings settings) {
    long millis = settings.number(StreamSettings.TIMEOUT, HADOOP_TIMEOUT_MILLIS);
    return millis <= 0
        ? LONGEST_SILENCE_SECONDS
        : Math.min(LONGEST_SILENCE_SECONDS, (millis - 1) / 1000 + 1);
  }

  private static Optional<String> compression(StreamSettings settings) {
    if (!settings.flag(StreamSettings.COMPRESS, false)) {
      return Optional.empty();
    }
    String codec = settings.get(StreamSettings.CODEC, "GzipCodec");
    return Optional.of(
        switch (codec.substring(codec.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
          case "gzipcodec" -> "gzip";
          case "bzip2codec" -> "bzip2";
          case "zstandardcodec" -> "zstd";
          default ->
              throw new IllegalArgumentException(
                  "%s must be GzipCodec, BZip2Codec or ZStandardCodec, not %s"
                      .formatted(StreamSettings.CODEC, codec));
        });
  }
}
