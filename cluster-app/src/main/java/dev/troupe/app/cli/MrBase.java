package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.ops.Json;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** What all commands of MapReduce do: connect, speak, print. */
abstract class MrBase implements Callable<Integer> {

  @Spec CommandSpec spec;

  @ParentCommand private MrCommand mr;

  @Option(names = "--json", description = "Print one JSON object and nothing else.")
  boolean json;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try {
      return execute();
    } catch (GfsException | JobRefusedException | JobFilesException | InvalidJobException e) {
      throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
    } finally {
      out().flush();
    }
  }

  /** A command that may need no cluster overrides this. */
  int execute() throws IOException, InterruptedException {
    try (MapReduceConnection connection = mr.connect()) {
      return speak(connection);
    }
  }

  abstract int speak(MapReduceConnection connection) throws IOException, InterruptedException;

  PrintWriter out() {
    return spec.commandLine().getOut();
  }

  PrintWriter err() {
    return spec.commandLine().getErr();
  }

  void print(JsonNode object) throws IOException {
    out().println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(object));
  }

  static String word(Enum<?> phase) {
    return phase.name().toLowerCase(Locale.ROOT);
  }

  static ObjectNode json(JobStatus job) {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("job", job.job())
            .put("name", job.name())
            .put("output", job.outputFolder())
            .put("phase", word(job.phase()));
    json.set("map", json(job.maps()));
    json.set("reduce", json(job.reduces()));
    json.put("workers", job.workers())
        .put("failures", job.failures())
        .put("error", job.error().isEmpty() ? null : job.error())
        .put("accepted", Instant.ofEpochMilli(job.acceptedMillis()).toString())
        .put(
            "ended",
            job.endedMillis() == 0 ? null : Instant.ofEpochMilli(job.endedMillis()).toString());
    return json.set("counters", Json.MAPPER.valueToTree(job.counters()));
  }

  private static ObjectNode json(TaskCount tasks) {
    return Json.MAPPER
        .createObjectNode()
        .put("total", tasks.total())
        .put("running", tasks.running())
        .put("done", tasks.done())
        .put("part", tasks.part());
  }
}
