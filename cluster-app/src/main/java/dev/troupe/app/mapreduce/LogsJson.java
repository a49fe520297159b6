package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.task.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What tasks have printed, for the page: a job's logs by name, or the ends of one task's. */
final class LogsJson {

  private static final int MAX_NAMED = 100;
  private static final int MAX_READ = 8;
  private static final int MAX_BYTES = 32 << 10;

  private LogsJson() {}

  static CompletionStage<ObjectNode> read(TaskLogs logs, Map<String, String> query) {
    Optional<TaskId> task = Optional.ofNullable(query.get("task")).map(LogsJson::task);
    return logs.list(JobsPanel.job(query), task)
        .thenCompose(listing -> json(logs, listing, task.isPresent()));
  }

  private static TaskId task(String name) {
    return TaskLogs.task(name)
        .orElseThrow(() -> new IllegalArgumentException("a task is named like map-3 or reduce-0"));
  }

  private static CompletionStage<ObjectNode> json(
      TaskLogs logs, TaskLogs.Listing listing, boolean withText) {
    List<TaskLog> all = listing.logs();
    // Of one task the latest attempts matter most.
    List<TaskLog> shown =
        withText
            ? all.subList(Math.max(0, all.size() - MAX_READ), all.size())
            : all.subList(0, Math.min(MAX_NAMED, all.size()));
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("omitted", listing.omitted() + all.size() - shown.size())
            .put("mostBytes", MAX_BYTES);
    listing.silentNodes().forEach(json.putArray("silent")::add);
    ArrayNode entries = json.putArray("logs");
    CompletionStage<ObjectNode> whole = CompletableFuture.completedFuture(json);
    for (TaskLog log : shown) {
      ObjectNode entry =
          entries
              .addObject()
              .put("task", TaskLogs.name(log))
              .put("step", log.step())
              .put("attempt", log.attempt().attempt())
              .put("node", log.node())
              .put("bytes", log.bytes());
      if (withText) {
        CompletionStage<String> tail = logs.tail(log, MAX_BYTES).exceptionally(silent -> null);
        whole =
            whole.thenCombine(
                tail,
                (same, text) -> {
                  entry.put("text", text);
                  return same;
                });
      }
    }
    return whole;
  }
}
