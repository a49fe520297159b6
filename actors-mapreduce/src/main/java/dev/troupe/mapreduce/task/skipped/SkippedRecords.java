package dev.troupe.mapreduce.task.skipped;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.table.PlainText;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The list of the records that one attempt leaves out, as JSON Lines in its folder. */
public final class SkippedRecords implements AutoCloseable {

  /** Begins the name of the counter that tells where a job's lists are. */
  public static final String KEPT_IN = "skipped records listed in ";

  /** Begins the parameters that tell an attempt why earlier ones have ended at a record. */
  private static final String CAUSE = "job.skipped.";

  private final Path file;
  private final JobSpec job;
  private Writer out;
  private long count;

  public SkippedRecords(Path taskFolder, JobSpec job) {
    this.file = fileIn(taskFolder);
    this.job = job;
  }

  /** The list's file, which exists only if the attempt has left a record out. */
  public static Path fileIn(Path taskFolder) {
    return taskFolder.resolve("skipped");
  }

  /** Tells an attempt of the faults at the records that it is to leave out, by their numbers. */
  public static JobSpec withCauses(JobSpec job, Map<Long, String> causes) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    causes.forEach((record, cause) -> parameters.put(CAUSE + record, cause));
    return causes.isEmpty() ? job : job.withParameters(parameters);
  }

  /** Lists a record at which earlier attempts have ended. */
  public void addDeadly(String input, String place, long record) {
    String cause = job.parameters().getOrDefault(CAUSE + record, "two attempts have ended here");
    int itsPlace = cause.lastIndexOf(" (in " + input);
    add(input, place, input.isEmpty() || itsPlace < 0 ? cause : cause.substring(0, itsPlace));
  }

  /** Lists a record; a reduce task's has no input file. */
  public void add(String input, String place, String cause) {
    count++;
    try {
      if (out == null) { // this writer replaces half a surrogate pair, which a cut text may end in
        out = new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8);
      }
      out.write(
          "{\"file\":%s,\"place\":%s,\"cause\":%s}\n"
              .formatted(PlainText.json(input), PlainText.json(place), PlainText.json(cause)));
    } catch (IOException e) {
      throw unwritten(e);
    }
  }

  public long count() {
    return count;
  }

  @Override
  public void close() {
    try {
      if (out != null) {
        out.close();
      }
    } catch (IOException e) {
      throw unwritten(e);
    }
  }

  private static FaultException unwritten(IOException e) {
    return new FaultException(
        Fault.of(Fault.Kind.DISK, "the local disk cannot take the list of skipped records: " + e),
        e);
  }
}
