package dev.troupe.app.mapreduce.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.json.Json;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.watch.KeptClient;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.JobLoader;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** What all commands of MapReduce do: connect, speak, print. */
abstract class MrBase extends BaseCommand {

  @ParentCommand MrCommand mr;

  @Option(names = "--json", description = "Print one JSON object and nothing else.")
  boolean json;

  /** Null unless the command runs many times. */
  KeptClient kept;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    return reporting(this::execute);
  }

  /** Makes a refusal the command's failure. */
  final int reporting(JobLoader.Call<Integer, IOException, InterruptedException> work)
      throws IOException, InterruptedException {
    try {
      return work.run();
    } catch (GfsException | JobRefusedException | JobFilesException | InvalidJobException e) {
      throw CommandFailure.failed(e.getMessage(), e);
    } finally {
      out().flush();
    }
  }

  /** A command that may need no cluster overrides this. */
  int execute() throws IOException, InterruptedException {
    if (kept != null) {
      return speak(kept.get());
    }
    try (JobClient client = mr.connect()) {
      return speak(client);
    }
  }

  abstract int speak(JobClient client) throws IOException, InterruptedException;

  void print(JsonNode object) throws IOException {
    out().println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(object));
  }

  static String word(Enum<?> phase) {
    return phase.name().toLowerCase(Locale.ROOT);
  }
}
