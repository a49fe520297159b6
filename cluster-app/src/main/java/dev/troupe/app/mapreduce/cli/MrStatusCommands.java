package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobEntry;
import dev.troupe.app.mapreduce.JobJson;
import dev.troupe.app.mapreduce.JobWatch;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.chain.ChainJob;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that tell of jobs, and end them. */
final class MrStatusCommands {

  private static final double SECOND = 1_000;

  private MrStatusCommands() {}

  /** One job, as people read it. */
  static void print(PrintWriter out, JobStatus job) {
    print(out, job, List.of());
  }

  /** The details come after the first line. */
  private static void print(PrintWriter out, JobStatus job, List<String> details) {
    out.printf(
        Locale.ROOT,
        "%s (%s) is %s: map %d of %d, reduce %d of %d%n",
        job.job(),
        job.name(),
        MrBase.word(job.phase()),
        job.maps().done(),
        job.maps().total(),
        job.reduces().done(),
        job.reduces().total());
    details.forEach(out::println);
    job.counters()
        .forEach(
            (name, value) ->
                out.printf(Locale.ROOT, "%,18d  %s%n", value, TaskLogs.printable(name)));
    if (job.failures() > 0) {
      out.printf(Locale.ROOT, "%,18d  failed attempts%n", job.failures());
    }
    if (job.phase() == JobPhase.DONE) {
      out.printf(
          Locale.ROOT,
          "%s, after %.1f s%n",
          JobEntry.output(job).map(path -> "the result is in " + path).orElse("it has ended"),
          (job.endedMillis() - job.acceptedMillis()) / SECOND);
    } else if (!job.error().isEmpty()) {
      out.println(TaskLogs.printable(job.error()));
    }
  }

  private static String line(String title, int width, JobStatus job, String text) {
    return String.format(
        Locale.ROOT,
        "%-" + width + "s %-8s map %3.0f%%  reduce %3.0f%%  %s",
        title,
        MrBase.word(job.phase()),
        100 * job.maps().part(),
        100 * job.reduces().part(),
        oneLine(text));
  }

  private static String oneLine(String text) {
    return TaskLogs.printable(text).replace("\n", "\\n");
  }

  /** Such as {@code /a, /b and 3 more -> /table}. */
  private static String paths(JobStatus job, int maxInputs) {
    List<String> shown = job.inputs().stream().limit(maxInputs).toList();
    int more = job.inputs().size() - shown.size() + job.omittedInputs();
    return (String.join(", ", shown)
            + (more > 0 ? " and " + more + " more" : "")
            + JobEntry.output(job).map(path -> " -> " + path).orElse(" (to a working folder)"))
        .strip();
  }

  private static Stream<String> steps(JobEntry entry, int width) {
    return entry.steps().stream()
        .map(step -> line("  step " + ChainJob.stepNumber(step.job()), width, step, step.name()));
  }

  /** The width of the first column, in which each id fits. */
  private static int width(List<JobEntry> entries) {
    return entries.stream().mapToInt(entry -> entry.job().job().length()).reduce(30, Math::max);
  }

  @Command(name = "list", description = "Lists the jobs that run, and the last that have ended.")
  static final class Jobs extends MrBase {

    private static final int MAX_INPUTS = 3;

    @Override
    int speak(JobClient client) throws IOException {
      List<JobEntry> entries = JobEntry.all(client.list());
      if (json) {
        ArrayNode all = Json.MAPPER.createArrayNode();
        entries.forEach(entry -> all.add(JobJson.of(entry)));
        print(Json.MAPPER.createObjectNode().set("jobs", all));
        return ExitCode.OK;
      }
      int width = width(entries);
      for (JobEntry entry : entries) {
        JobStatus job = entry.job();
        String error = job.error().isEmpty() ? "" : "  " + job.error();
        out().println(line(job.job(), width, job, paths(job, MAX_INPUTS) + error));
        steps(entry, width).forEach(out()::println);
      }
      return ExitCode.OK;
    }
  }

  /** A command about one job. */
  abstract static class OfJob extends MrBase {

    @Parameters(paramLabel = "JOB", description = "The job's id, as `mr list` shows it.")
    String job;

    abstract JobStatus ask(JobClient client) throws InterruptedException;

    @Override
    int speak(JobClient client) throws IOException, InterruptedException {
      JobStatus status = ask(client);
      JobEntry entry = JobEntry.of(status, client.list());
      if (json) {
        print(JobJson.of(entry));
      } else {
        Stream<String> paths = Stream.of("  " + oneLine(paths(status, Integer.MAX_VALUE)));
        MrStatusCommands.print(
            out(), status, Stream.concat(paths, steps(entry, width(List.of(entry)))).toList());
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "status", description = "Shows a job's paths, steps, progress and counters.")
  static final class Status extends OfJob {
    @Override
    JobStatus ask(JobClient client) {
      return client.status(job);
    }
  }

  @Command(name = "kill", description = "Ends a job; it leaves no output.")
  static final class Kill extends OfJob {
    @Override
    JobStatus ask(JobClient client) throws InterruptedException {
      JobStatus dying = client.kill(job);
      return new JobWatch(client, err()).untilEnd(dying);
    }
  }
}
