package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.Panel;
import dev.troupe.app.place.Place;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.protocol.MapReduceMessage.JobTimeline;
import dev.troupe.mapreduce.protocol.TimedAttempt;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The data of the page's tab Jobs. */
public final class JobsPanel {

  private static final int MAX_JOBS = 200;

  private final MapReduceNode node;

  private JobsPanel(MapReduceNode node) {
    this.node = node;
  }

  static Panel of(MapReduceNode node) {
    JobsPanel jobs = new JobsPanel(node);
    return new Panel(
        "jobs",
        "Jobs",
        JobsPanel.class,
        jobs.data(job -> true),
        Optional.of(user -> jobs.data(job -> JobOwner.sees(user, job))));
  }

  private Map<String, Panel.Data> data(Predicate<String> shown) {
    return Map.of(
        "list",
        query ->
            node.client()
                .list()
                .thenApply(all -> json(all.stream().filter(job -> shown.test(job.job())).toList())),
        "job",
        ifShown(shown, query -> status(job(query))),
        "timeline",
        ifShown(shown, query -> node.client().timeline(job(query)).thenApply(JobsPanel::json)),
        "logs",
        ifShown(shown, query -> LogsJson.read(node.logs(), query)));
  }

  private static Panel.Data ifShown(Predicate<String> shown, Panel.Data data) {
    return query -> {
      if (!shown.test(job(query))) {
        throw new NoSuchElementException("there is no job " + job(query));
      }
      return data.read(query);
    };
  }

  /** Where a node's page lists the jobs. */
  public static String address(Place node) {
    return node.page() + "#jobs";
  }

  /** Where it shows one. */
  public static String address(Place node, String job) {
    return address(node) + "?job=" + job;
  }

  static String job(Map<String, String> query) {
    String job = query.getOrDefault("job", "");
    if (!job.matches("[A-Za-z0-9._-]{1,80}")) {
      throw new IllegalArgumentException("a job's id is 1 to 80 letters, digits, '-', '_' and '.'");
    }
    return job;
  }

  private static ObjectNode json(List<JobStatus> listed) {
    List<JobEntry> jobs = JobEntry.all(listed);
    ObjectNode json = Json.MAPPER.createObjectNode().put("total", jobs.size());
    ArrayNode shown = json.putArray("jobs");
    jobs.stream().limit(MAX_JOBS).forEach(job -> shown.add(JobJson.of(job)));
    return json;
  }

  private CompletionStage<ObjectNode> status(String job) {
    return node.client()
        .status(job)
        .thenCompose(
            found ->
                ChainJob.chainOf(job).isPresent()
                    ? CompletableFuture.completedStage(new JobEntry(found, List.of()))
                    : node.client().list().thenApply(all -> JobEntry.of(found, all)))
        .thenApply(JobsPanel::json)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure.getCause() instanceof JobRefusedException no && !no.mayAskAgain()
                        ? new NoSuchElementException(no.getMessage())
                        : failure));
  }

  /** Counters are texts, because a number of JavaScript has only 53 bits. */
  private static ObjectNode json(JobEntry entry) {
    ObjectNode json = JobJson.of(entry);
    ArrayNode counters = json.putArray("counters");
    entry
        .job()
        .counters()
        .forEach((name, value) -> counters.addArray().add(name).add(value.toString()));
    return json;
  }

  private static ObjectNode json(JobTimeline answer) {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("now", answer.nowMillis())
            .put("cut", answer.timeline().cut());
    answer.timeline().takeovers().forEach(json.putArray("takeovers")::add);
    ArrayNode attempts = json.putArray("attempts");
    for (TimedAttempt attempt : answer.timeline().attempts()) {
      attempts
          .addObject()
          .put("task", attempt.task().toString())
          .put("attempt", attempt.attempt())
          .put("node", attempt.node())
          .put("rerun", attempt.rerun())
          .put("backup", attempt.backup())
          .put("outcome", attempt.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-'))
          .put("why", attempt.why())
          .put("began", attempt.beganMillis())
          .put("ended", attempt.endedMillis());
    }
    return json;
  }
}
