package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobJson;
import dev.troupe.app.mapreduce.JobWatch;
import dev.troupe.app.ops.Json;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.task.input.InputWarnings;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that tell of jobs, and end them. */
final class MrStatusCommands {

  private static final double SECOND = 1_000;

  private MrStatusCommands() {}

  /** One job, as people read it. */
  static void print(PrintWriter out, JobStatus job) {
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
          "the result is in %s, after %.1f s%n",
          job.outputFolder(),
          (job.endedMillis() - job.acceptedMillis()) / SECOND);
    } else if (!job.error().isEmpty()) {
      out.println(TaskLogs.printable(job.error()));
    }
  }

  @Command(name = "list", description = "Lists the jobs that run, and the last that have ended.")
  static final class Jobs extends MrClientBase {

    @Override
    int speak(JobClient client) throws IOException {
      List<JobStatus> jobs = withoutSteps(client.list());
      if (json) {
        ArrayNode all = Json.MAPPER.createArrayNode();
        jobs.forEach(job -> all.add(JobJson.of(job)));
        print(Json.MAPPER.createObjectNode().set("jobs", all));
        return ExitCode.OK;
      }
      for (JobStatus job : jobs) {
        out()
            .printf(
                Locale.ROOT,
                "%-30s %-8s map %3.0f%%  reduce %3.0f%%  %s%n",
                job.job(),
                word(job.phase()),
                100 * job.maps().part(),
                100 * job.reduces().part(),
                job.error().isEmpty() ? job.outputFolder() : TaskLogs.printable(job.error()));
      }
      return ExitCode.OK;
    }
  }

  /** A chain that the cluster drives stands for its steps. */
  private static List<JobStatus> withoutSteps(List<JobStatus> jobs) {
    Set<String> ids = jobs.stream().map(JobStatus::job).collect(Collectors.toSet());
    return jobs.stream()
        .filter(job -> ChainJob.chainOf(job.job()).filter(ids::contains).isEmpty())
        .toList();
  }

  /** A command about one job. */
  abstract static class OfJob extends MrClientBase {

    @Parameters(paramLabel = "JOB", description = "The job's id, as `mr list` shows it.")
    String job;

    abstract JobStatus ask(JobClient client) throws InterruptedException;

    @Override
    int speak(JobClient client) throws IOException, InterruptedException {
      JobStatus status = ask(client);
      InputWarnings.of(status.counters()).forEach(text -> err().println("warning: " + text));
      err().flush();
      if (json) {
        print(JobJson.of(status));
      } else {
        MrStatusCommands.print(out(), status);
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "status", description = "Shows a job's progress and counters.")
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
