package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.Split;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Reads a file as the map tasks of a job do, with the skipped records of all of them. */
public record ReadFile<V>(List<Long> keys, List<V> values, BadInput bad) {

  /** A job with these parameters, each as {@code name=value}. */
  public static JobSpec job(InputKind kind, String... parameters) {
    Map<String, String> all = new HashMap<>();
    for (String parameter : parameters) {
      all.put(parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
    }
    Job job = builder -> builder.input(kind).mapper(WordCount.Ones.class).mapOnly();
    JobSpec spec = JobBuilder.describe(job, List.of("/f"), "/out", all, Optional.empty());
    Inputs.check(spec);
    return spec;
  }

  /** Cuts the file as a planner would that knows only text. */
  static <V> ReadFile<V> of(Class<V> type, JobSpec job, byte[] file, int splitBytes) {
    ReadFile<V> read =
        new ReadFile<>(
            new ArrayList<>(), new ArrayList<>(), new BadInput("/f", job.skipBadRecords()));
    Random random = new Random(splitBytes);
    for (int start = 0; start < file.length; start += splitBytes) {
      Split split = new Split("/f", start, Math.min(file.length, start + splitBytes), file.length);
      byte[] head = Arrays.copyOf(file, Math.min(file.length, Inputs.headBytes(job)));
      InputPiece piece =
          new InputPiece(split, head, SplitText.of(file, Inputs.cut(job, split, head), random));
      try (RecordReader<?, ?> reader = Readers.open(job, piece, read.bad, null, null)) {
        while (reader.next()) {
          read.keys.add((Long) reader.key());
          read.values.add(type.cast(reader.value()));
        }
      }
    }
    return read;
  }
}
