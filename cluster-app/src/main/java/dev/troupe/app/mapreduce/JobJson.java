package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.Replaced;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.net.users.User;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/** A job as {@code mr --json} prints it, and as the page reads it. */
public final class JobJson {

  private JobJson() {}

  public static ObjectNode of(JobEntry entry) {
    ObjectNode json = of(entry.job());
    json.putArray("steps").addAll(entry.steps().stream().map(JobJson::of).toList());
    return json;
  }

  public static ObjectNode of(JobStatus job) {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("job", job.job())
            .put("name", job.name())
            .put("output", JobEntry.output(job).orElse(null))
            .put("phase", job.phase().name().toLowerCase(Locale.ROOT));
    job.inputs().forEach(json.putArray("inputs")::add);
    json.put("omittedInputs", job.omittedInputs());
    json.set("map", of(job.maps()));
    json.set("reduce", of(job.reduces()));
    json.put("workers", job.workers())
        .put("failures", job.failures())
        .put("error", job.error().isEmpty() ? null : job.error())
        .put("accepted", Instant.ofEpochMilli(job.acceptedMillis()).toString())
        .put(
            "ended",
            job.endedMillis() == 0 ? null : Instant.ofEpochMilli(job.endedMillis()).toString());
    JobOwner.of(job.job()).ifPresent(id -> json.put("user", User.nameIn(id)).put("userId", id));
    ChainJob.chainOf(job.job()).ifPresent(chain -> json.put("chain", chain));
    Optional.ofNullable(job.counters().get(CommitNotes.VERSION))
        .ifPresent(version -> json.put("version", version));
    if (job.counters().containsKey(Replaced.FOLDERS + Replaced.ALL)) {
      json.set("replaced", replaced(job.counters()));
    }
    PipelineStage.of(job).ifPresent(stage -> json.set("stage", of(stage)));
    return json.set("counters", Json.MAPPER.valueToTree(job.counters()));
  }

  private static ObjectNode replaced(SortedMap<String, Long> counters) {
    Long rows = counters.get(Replaced.ROWS + Replaced.ALL);
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("rows", rows)
            .put("folderCount", counters.get(Replaced.FOLDERS + Replaced.ALL));
    ObjectNode folders = json.putObject("folders");
    String unit = rows == null ? Replaced.BYTES : Replaced.ROWS;
    counters
        .subMap(unit, unit + Character.MAX_VALUE)
        .forEach(
            (name, count) ->
                folders.put(name.substring(unit.length()), rows == null ? null : count));
    folders.remove(Replaced.ALL);
    return json;
  }

  private static ObjectNode of(PipelineStage stage) {
    return Json.MAPPER
        .createObjectNode()
        .put("name", stage.name())
        .put("number", stage.number())
        .put("count", stage.count())
        .put("last", stage.isLast())
        .put("work", stage.work());
  }

  private static ObjectNode of(TaskCount tasks) {
    return Json.MAPPER
        .createObjectNode()
        .put("total", tasks.total())
        .put("running", tasks.running())
        .put("done", tasks.done())
        .put("part", tasks.part());
  }
}
