package dev.troupe.app.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.TextTable;
import dev.troupe.app.json.Json;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.upkeep.Tables;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** What all commands of {@code troupe table} do: connect, and print either sentences or JSON. */
abstract class TableBase extends BaseCommand {
  @ParentCommand private TableCommand parent;

  @Option(names = "--json", description = "Print one JSON object and nothing else.")
  private boolean json;

  /** Is printed with {@code --json}. */
  final ObjectNode result = JsonNodeFactory.instance.objectNode();

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try (JobClient client = JobClient.open(parent.cluster())) {
      work(client, new Tables(new JobStart(client).files()));
      if (json) {
        out().println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(result));
      }
      return ExitCode.OK;
    } catch (GfsException | JobRefusedException | JobFilesException | InvalidJobException e) {
      throw CommandFailure.failed(e.getMessage(), e);
    } finally {
      out().flush();
    }
  }

  abstract void work(JobClient client, Tables tables) throws IOException, InterruptedException;

  final void say(String line) {
    if (!json) {
      out().println(line);
    }
  }

  /** Prints cells in columns. */
  final void say(List<List<String>> rows) {
    if (!rows.isEmpty()) {
      TextTable.of(rows).lines().forEach(this::say);
    }
  }

  /** Null in JSON if it is empty. */
  static Long orNull(OptionalLong number) {
    return number.isPresent() ? number.getAsLong() : null;
  }
}
