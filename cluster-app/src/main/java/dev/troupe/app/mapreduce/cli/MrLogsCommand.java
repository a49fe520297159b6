package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.task.TaskId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Enumeration;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Prints the logs of a job's attempts, one after the other. */
@Command(name = "logs", description = "Shows what a job's tasks have printed, also after its end.")
final class MrLogsCommand extends MrBase {

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's id, as `mr list` shows it.")
  String job;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TASK",
      converter = TaskName.class,
      description = "Only this task, such as map-3, reduce-00000, or a chain's driver.")
  TaskId task;

  static final class TaskName implements ITypeConverter<TaskId> {
    @Override
    public TaskId convert(String name) {
      return TaskLogs.task(name)
          .orElseThrow(
              () -> new TypeConversionException("'" + name + "' is not like map-3 or reduce-0"));
    }
  }

  @Override
  int speak(JobClient client) throws IOException {
    TaskLogs.Listing found = client.logs(job, Optional.ofNullable(task));
    if (found.logs().isEmpty()) {
      client.status(job); // refuses an unknown job
    }
    if (json) {
      printJson(client, found);
    } else {
      for (TaskLog log : found.logs()) {
        printText(client, log);
      }
      out().flush();
      explain(found);
    }
    return ExitCode.OK;
  }

  private void printText(JobClient client, TaskLog log) throws IOException {
    out()
        .printf(
            Locale.ROOT,
            "==> %s, attempt %d, on %s <==%n",
            (log.step() == 0 ? "" : "step " + log.step() + ", ") + TaskLogs.name(log),
            log.attempt().attempt(),
            log.node());
    char[] chars = new char[8 << 10];
    boolean endsLine = true;
    String held = ""; // a CR, until it is known whether an LF follows
    try (Reader text = open(client, log)) {
      for (int count = text.read(chars); count > 0; count = text.read(chars)) {
        endsLine = chars[count - 1] == '\n';
        boolean holds = chars[count - 1] == '\r';
        out().print(TaskLogs.printable(held + new String(chars, 0, holds ? count - 1 : count)));
        held = holds ? "\r" : "";
      }
    }
    if (!endsLine) {
      out().println();
    }
  }

  private void explain(TaskLogs.Listing found) {
    if (found.logs().isEmpty()) {
      err().println("found no log: nothing was printed, or the logs have been deleted");
    }
    if (found.omitted() > 0) {
      err().println(found.omitted() + " more logs are not shown; name a task to see its logs");
    }
    if (!found.silentNodes().isEmpty()) {
      err()
          .println("logs may be missing: no answer from " + String.join(", ", found.silentNodes()));
    }
    err().flush();
  }

  /** Streams, as the logs together may not fit into memory. */
  private void printJson(JobClient client, TaskLogs.Listing found) throws IOException {
    try (JsonGenerator object =
        Json.MAPPER
            .writerWithDefaultPrettyPrinter()
            .with(JsonWriteFeature.ESCAPE_NON_ASCII)
            .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .without(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT)
            .createGenerator(out())) {
      object.writeStartObject();
      object.writeArrayFieldStart("logs");
      for (TaskLog log : found.logs()) {
        object.writeStartObject();
        if (log.step() > 0) {
          object.writeNumberField("step", log.step());
        }
        object.writeStringField("task", TaskLogs.name(log));
        object.writeNumberField("attempt", log.attempt().attempt());
        object.writeStringField("node", log.node());
        object.writeFieldName("text");
        try (Reader text = open(client, log)) {
          object.writeString(text, -1);
        }
        object.writeEndObject();
      }
      object.writeEndArray();
      object.writeNumberField("omitted", found.omitted());
      object.writePOJOField("silentNodes", found.silentNodes());
      object.writeEndObject();
    }
    out().println();
  }

  /** The log as far as it was listed, fetched piece by piece. */
  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes no Iterator.
  private static Reader open(JobClient client, TaskLog log) {
    Enumeration<InputStream> pieces =
        new Enumeration<>() {
          private long offset;

          @Override
          public boolean hasMoreElements() {
            return offset < log.bytes();
          }

          @Override
          public InputStream nextElement() {
            long from = offset;
            offset = log.bytes(); // if the read fails, closing must not try again
            int max = (int) Math.min(TaskLogs.PIECE, log.bytes() - from);
            byte[] bytes = client.readLog(log, from, max);
            offset = bytes.length == 0 ? offset : from + bytes.length;
            return new ByteArrayInputStream(bytes);
          }
        };
    return new InputStreamReader(new SequenceInputStream(pieces), StandardCharsets.UTF_8);
  }
}
