package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.Json;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.net.users.User;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** A job as {@code mr --json} prints it, and as the page reads it. */
@InternalApi
public final class JobJson {

  private JobJson() {}

  public static ObjectNode of(JobStatus job) {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("job", job.job())
            .put("name", job.name())
            .put("output", job.outputFolder())
            .put("phase", job.phase().name().toLowerCase(Locale.ROOT));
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
    PipelineStage.of(job).ifPresent(stage -> json.set("stage", of(stage)));
    return json.set("counters", Json.MAPPER.valueToTree(job.counters()));
  }

  private static ObjectNode of(PipelineStage stage) {
    return Json.MAPPER
        .createObjectNode()
        .put("pipeline", stage.pipeline())
        .put("name", stage.name())
        .put("number", stage.number())
        .put("count", stage.count())
        .put("last", stage.isLast())
        .put("work", stage.work())
        .put("output", stage.output().orElse(null));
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
