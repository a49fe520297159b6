package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares jobs with their sequential runs, whenever a file of theirs changes or their owners hear
 * of them.
 */
final class JobJudge {

  /** These do not depend on how the input was split, nor on what a combiner had to do. */
  private static final List<String> COMPARED =
      List.of(Counters.MAP_INPUT_RECORDS, Counters.REDUCE_OUTPUT_RECORDS, Counters.SKIPPED_RECORDS);

  private record End(JobStatus status, Duration heard) {}

  private final FileStore store;
  private final Sim sim;
  private final SortedMap<String, PlannedJob> jobs = new TreeMap<>();
  private final TreeSet<String> published = new TreeSet<>();
  private final Map<String, End> ends = new TreeMap<>();

  JobJudge(FileStore store, Sim sim) {
    this.store = store;
    this.sim = sim;
    store.watch(this::changed);
  }

  void expect(PlannedJob job) {
    jobs.put(job.id(), job);
  }

  /** All that were expected, by id. */
  SortedMap<String, PlannedJob> jobs() {
    return jobs;
  }

  /** How a job has ended. */
  JobStatus end(String job) {
    return ends.get(job).status();
  }

  long ended(JobKind kind, JobPhase phase) {
    return ends.values().stream()
        .filter(end -> end.status().phase() == phase)
        .filter(end -> jobs.get(end.status().job()).kind() == kind)
        .count();
  }

  // ---- files

  private void changed(String path) {
    for (PlannedJob job : jobs.values()) {
      String output = job.spec().outputFolder();
      if (path.equals(output) || path.startsWith(output + "/")) {
        outputChanged(job, path);
      } else if (path.startsWith(JobPaths.output(job.id()) + "/")
          && store.exists(path)
          && !job.spec().isMapOnly()) { // of which only all parts together are known
        String part = path.substring(path.lastIndexOf('/') + 1);
        mustBe(job, path, job.expected().parts().get(part), new String(store.read(path), UTF_8));
      }
    }
  }

  private void outputChanged(PlannedJob job, String path) {
    if (!published.add(job.id())) {
      sim.found(Rule.PUBLISHED_ONCE, path + " has changed after it was there");
    }
    End end = ends.get(job.id());
    if (end != null) {
      sim.found(Rule.TRUE_STATUS, path + " has come after " + end.status());
    }
    outputMustBeWhole(job);
  }

  private void outputMustBeWhole(PlannedJob job) {
    String output = job.spec().outputFolder();
    SortedMap<String, String> there = new TreeMap<>();
    store
        .below(output)
        .forEach(
            (path, bytes) ->
                there.put(path.substring(output.length() + 1), new String(bytes, UTF_8)));
    if (job.spec().isMapOnly()) {
      mustBe(
          job,
          output,
          String.join("", job.expected().parts().values()),
          String.join("", there.values()));
      return;
    }
    if (!there.keySet().equals(job.expected().parts().keySet())) {
      sim.found(
          Rule.PUBLISHED_ONCE,
          "%s has %s, not %s".formatted(output, there.keySet(), job.expected().parts().keySet()));
    }
    there.forEach(
        (part, text) -> mustBe(job, output + "/" + part, job.expected().parts().get(part), text));
  }

  private void mustBe(PlannedJob job, String path, String expected, String text) {
    if (!text.equals(expected)) {
      sim.found(
          Rule.SAME_OUTPUT,
          "%s of %s is\n%s\nand not\n%s".formatted(path, job.kind(), text, expected));
    }
  }

  // ---- what owners hear

  /**
   * An owner has an answer.
   *
   * @param asked when it had asked
   * @param now when the answer came
   */
  void heard(PlannedJob job, JobStatus status, Duration asked, Duration now) {
    End end = ends.get(job.id());
    if (end != null && asked.compareTo(end.heard()) > 0 && !isSame(end.status(), status)) {
      sim.found(Rule.TRUE_STATUS, "%s after %s".formatted(status, end.status()));
    }
    if (!status.phase().isLast() || end != null) {
      return;
    }
    ends.put(job.id(), new End(status, now));
    if (status.phase() == JobPhase.DONE) {
      done(job, status);
    } else {
      failed(job, status);
    }
  }

  private static boolean isSame(JobStatus one, JobStatus other) {
    return one.phase() == other.phase() && one.error().equals(other.error());
  }

  private void done(PlannedJob job, JobStatus status) {
    if (!published.contains(job.id())) {
      sim.found(Rule.TRUE_STATUS, "there is no output, but " + status);
    }
    for (String counter : COMPARED) {
      long expected = job.expected().counters().getOrDefault(counter, 0L);
      long counted = status.counters().getOrDefault(counter, 0L);
      if (counted != expected) {
        sim.found(
            Rule.COUNTED_ONCE,
            "%s of %s: %s, not %s".formatted(counter, job.kind(), counted, expected));
      }
    }
    long listed =
        store.below(JobPaths.skipped(job.id())).values().stream()
            .mapToLong(list -> new String(list, UTF_8).lines().count())
            .sum();
    if (listed != status.counters().getOrDefault(Counters.SKIPPED_RECORDS, 0L)) {
      sim.found(
          Rule.COUNTED_ONCE, "%s skipped records are listed, but %s".formatted(listed, status));
    }
  }

  private void failed(PlannedJob job, JobStatus status) {
    if (published.contains(job.id())) {
      sim.found(Rule.TRUE_STATUS, "there is an output, but " + status);
    }
    boolean killed = job.kind() == JobKind.KILLED && status.error().equals(JobStatus.KILLED);
    if (!killed && !isByItsOwnCode(job, status.error()) && !isByADisk(job, status.error())) {
      sim.found(Rule.OWN_TRACE, "%s: %s".formatted(job.kind(), status.error()));
    }
  }

  private static boolean isByItsOwnCode(PlannedJob job, String error) {
    String trace = job.expected().trace().stripTrailing();
    return job.kind() == JobKind.FAILS && !trace.isEmpty() && error.endsWith(trace);
  }

  /** A job that may fail three times does not always get so far as to its own mistake. */
  private static boolean isByADisk(PlannedJob job, String error) {
    return job.kind() == JobKind.FAILS && error.matches("(?s).*(simulated|'s disk|local disk).*");
  }
}
