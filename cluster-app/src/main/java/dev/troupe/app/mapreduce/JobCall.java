package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.JobFiles.InputFile;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import java.util.List;
import java.util.Optional;

/**
 * What a command asks at a {@link JobSocket}. Each call may be repeated over the data lane.
 *
 * @param names the job's id, or paths in GFS
 * @param bytes the content to write, or the head of the split's file
 */
@SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
record JobCall(
    Kind kind, List<String> names, Optional<JobSpec> spec, Optional<Split> split, byte[] bytes) {

  /** Of a file or a piece of one. More goes over the data lane, which streams it. */
  static final int MOST_BYTES = 4 << 20;

  static final byte[] NO_BYTES = {};

  /** The methods of these names in {@code JobFiles} and {@code MapReduceClient}. */
  enum Kind {
    INPUTS,
    HEAD,
    FETCH,
    WRITE,
    SUBMIT,
    STATUS,
    WHEN_ENDED,
    KILL
  }

  /** The result, in the component of its type; or why the registry refuses for good. */
  @SuppressWarnings("ArrayRecordComponent") // Likewise.
  record Answer(
      List<InputFile> files, byte[] bytes, Optional<JobStatus> job, Optional<String> refusal) {

    static Answer of(List<InputFile> files) {
      return new Answer(files, NO_BYTES, Optional.empty(), Optional.empty());
    }

    static Answer of(byte[] bytes) {
      return new Answer(List.of(), bytes, Optional.empty(), Optional.empty());
    }

    static Answer of(JobStatus job) {
      return new Answer(List.of(), NO_BYTES, Optional.of(job), Optional.empty());
    }

    static Answer refused(String why) {
      return new Answer(List.of(), NO_BYTES, Optional.empty(), Optional.of(why));
    }

    Answer with(byte[] other) {
      return new Answer(files, other, job, refusal);
    }
  }

  JobCall with(byte[] other) {
    return new JobCall(kind, names, spec, split, other);
  }

  static JobCall of(Kind kind, List<String> names, byte[] bytes) {
    return new JobCall(kind, names, Optional.empty(), Optional.empty(), bytes);
  }

  static JobCall of(Kind kind, JobSpec spec, Split split, byte[] head) {
    return new JobCall(kind, List.of(), Optional.of(spec), Optional.of(split), head);
  }

  static JobCall of(Kind kind, String job, Optional<JobSpec> spec) {
    return new JobCall(kind, List.of(job), spec, Optional.empty(), NO_BYTES);
  }
}
