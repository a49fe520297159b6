package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.task.Counters;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the planner has noticed about a job's input. It is journaled among the job's parameters, and
 * shown among its counters.
 */
public final class InputNotes {

  private static final String PREFIX = "job.noted.";
  private static final String EMPTY = "input without files: ";

  /** Any further inputs without files are counted together. */
  private static final int MAX_NAMED = 20;

  private static final String OTHERS = "...";
  private static final int LONGEST_PATH = 1_000;

  private InputNotes() {}

  /** The job with notes on these listings, and no others. */
  public static JobSpec noted(JobSpec job, List<InputListing> listings) {
    Map<String, Long> notes = new TreeMap<>();
    for (InputListing listing : listings) {
      if (listing.hidden() > 0) {
        notes.merge(Counters.HIDDEN_FILES, listing.hidden(), Long::sum);
      }
      if (listing.skipped() > 0) {
        notes.merge(Counters.SKIPPED_FILES, listing.skipped(), Long::sum);
      }
      for (String input : listing.empty()) {
        boolean named = notes.size() < MAX_NAMED && input.length() <= LONGEST_PATH;
        notes.merge(EMPTY + (named ? input : OTHERS), 1L, Long::sum);
      }
    }
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    parameters.keySet().removeIf(name -> name.startsWith(PREFIX));
    notes.forEach((name, count) -> parameters.put(PREFIX + name, count.toString()));
    return job.withParameters(parameters);
  }

  /** The job with the note that it has nothing to do. */
  public static JobSpec notedAsRepeat(JobSpec job) {
    return job.withParameter(PREFIX + TableCommit.REPEATED, "1");
  }

  /** The tasks' counters together with the job's notes. */
  public static SortedMap<String, Long> counters(JobSpec job, SortedMap<String, Long> ofTasks) {
    SortedMap<String, Long> all = new TreeMap<>(ofTasks);
    job.parameters()
        .forEach(
            (name, count) -> {
              if (name.startsWith(PREFIX) && count.matches("[0-9]{1,18}")) {
                all.put(name.substring(PREFIX.length()), Long.valueOf(count));
              }
            });
    return all;
  }

  /** What to tell the user of a job with these counters, line by line. */
  public static List<String> lines(SortedMap<String, Long> counters) {
    return counters.entrySet().stream()
        .filter(
            note ->
                note.getKey().startsWith(EMPTY)
                    || note.getKey().equals(Counters.HIDDEN_FILES)
                    || note.getKey().equals(TableCommit.REPEATED))
        .map(note -> line(note.getKey(), note.getValue()))
        .toList();
  }

  private static String line(String counter, long count) {
    if (counter.equals(TableCommit.REPEATED)) {
      return "this run has taken effect before, so it writes nothing; a new --key would write again";
    }
    if (counter.equals(Counters.HIDDEN_FILES)) {
      return count == 1
          ? "skipped 1 file or folder whose name begins with _ or ."
          : "skipped %s files or folders whose names begin with _ or .".formatted(count);
    }
    String input = counter.substring(EMPTY.length());
    return input.equals(OTHERS)
        ? "%s more inputs have no file to read".formatted(count)
        : "the input %s has no file to read".formatted(input);
  }
}
