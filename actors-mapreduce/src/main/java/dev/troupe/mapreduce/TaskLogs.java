package dev.troupe.mapreduce;

import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ListLogs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.LogList;
import dev.troupe.mapreduce.protocol.MapReduceMessage.LogPiece;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReadLog;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToClient;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.annotation.InternalApi;

/**
 * Reads what tasks have printed, while their job runs and after its end. A log stays on the node
 * that ran the attempt. Safe for all threads; never blocks.
 */
public final class TaskLogs {

  /**
   * The logs that were found.
   *
   * @param logs by task and attempt; an attempt that has printed nothing has none
   * @param omitted how many more there are, which only a request for their task lists
   * @param silentNodes nodes that have not answered, and may have further logs
   */
  public record Listing(List<TaskLog> logs, int omitted, List<String> silentNodes) {}

  /** The most bytes that one call reads. */
  public static final int PIECE = 512 << 10;

  /** Short, because a node that is down holds up every listing for so long. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Pattern TASK = Pattern.compile("(map|reduce)-([0-9]{1,9})");

  private static final String DRIVER = "driver";

  /** Control characters but tab and line feed, and those that turn the direction of text. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\t\\n]]");

  private final ActorRef<RequestRepeater.Command> repeater;
  private final Supplier<List<Address>> nodes;

  /**
   * A client.
   *
   * @param nodes an address on each node that has a worker
   */
  @InternalApi
  public TaskLogs(ActorRef<RequestRepeater.Command> repeater, Supplier<List<Address>> nodes) {
    this.repeater = repeater;
    this.nodes = nodes;
  }

  /** The task of a name such as {@code map-00017} or {@code reduce-3}; empty if it is none. */
  public static Optional<TaskId> task(String name) {
    if (name.equals(DRIVER)) {
      return Optional.of(ChainJob.DRIVER);
    }
    Matcher parts = TASK.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int number = Integer.parseInt(parts.group(2));
    return Optional.of(parts.group(1).equals("map") ? TaskId.map(number) : TaskId.reduce(number));
  }

  /** The name of a log's task for people, which {@link #task} reads. */
  @InternalApi
  public static String name(TaskLog log) {
    return log.attempt().task().equals(ChainJob.DRIVER) ? DRIVER : log.attempt().task().toString();
  }

  /** The text with its control characters spelled out, so that it cannot steer a terminal. */
  public static String printable(String text) {
    return UNPRINTABLE
        .matcher(text.replace("\r\n", "\n"))
        .replaceAll(
            found -> String.format(Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
  }

  /** Asks all nodes for the logs of a job, or of one of its tasks. */
  public CompletionStage<Listing> list(String job, Optional<TaskId> task) {
    List<CompletableFuture<Listing>> answers = new ArrayList<>();
    for (Address node : nodes.get()) {
      answers.add(
          ask(node, (replyTo, id) -> new ListLogs(replyTo, id, job, task))
              .handle(
                  (answer, failure) ->
                      answer instanceof LogList list
                          ? new Listing(list.logs(), list.omitted(), List.of())
                          : new Listing(List.of(), 0, List.of(node.node()))));
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> merge(answers.stream().map(CompletableFuture::join).toList()));
  }

  private static Listing merge(List<Listing> all) {
    return new Listing(
        all.stream().flatMap(one -> one.logs().stream()).sorted(TaskLog.ORDER).toList(),
        all.stream().mapToInt(Listing::omitted).sum(),
        all.stream().flatMap(one -> one.silentNodes().stream()).sorted().toList());
  }

  /**
   * Up to {@link #PIECE} bytes of a log, as they were printed; none at its end, or if it has been
   * deleted. The stage fails with a {@link JobRefusedException} if the log's node does not answer.
   */
  public CompletionStage<byte[]> read(TaskLog log, long offset, int maxBytes) {
    Stream<Address> there = nodes.get().stream().filter(node -> node.node().equals(log.node()));
    return there
        .findFirst()
        .map(
            node ->
                ask(node, (to, id) -> new ReadLog(to, id, log.attempt(), offset, maxBytes))
                    .thenApply(answer -> ((LogPiece) answer).bytes()))
        .orElseGet(
            () ->
                CompletableFuture.failedFuture(
                    new JobRefusedException(true, log.node() + " is not in the cluster")));
  }

  /** The end of a log as {@link #printable} text; otherwise like {@link #read}. */
  public CompletionStage<String> tail(TaskLog log, int maxBytes) {
    int max = Math.min(maxBytes, PIECE);
    return read(log, Math.max(0, log.bytes() - max), max)
        .thenApply(bytes -> printable(new String(bytes, StandardCharsets.UTF_8)));
  }

  private CompletableFuture<ToClient> ask(Address node, RequestRepeater.Question question) {
    CompletableFuture<ToClient> answer = new CompletableFuture<>();
    repeater.tell(
        new RequestRepeater.AskNode(
            node.of(MapReduceActors.LOGS),
            TIMEOUT,
            new RequestRepeater.Ask(question, any -> true, answer)));
    return answer;
  }
}
