package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.PetalMessage.Access;
import dev.troupe.frangipani.petal.PetalMessage.Read;
import dev.troupe.frangipani.petal.PetalMessage.Reply;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * What a client wants of one partition. One read and one write are under way; what comes meanwhile
 * goes together in the next.
 */
final class PartitionClient {
  private record Wanted(long block, Consumer<byte[]> then) {}

  private record Change<T>(T what, Runnable then) {}

  private record Question(Access access, Consumer<Reply> then) {}

  private record Sent(long number, Question question, Backoff backoff) {}

  private final PetalClient client;
  private final int partition;
  private final Deque<Wanted> reads = new ArrayDeque<>();
  private final Deque<Question> questions = new ArrayDeque<>();
  private final Deque<Change<Cut>> cuts = new ArrayDeque<>();
  private final Deque<Change<Put>> puts = new ArrayDeque<>();
  private long number;
  private Sent reading;
  private Sent writing;
  long space = Long.MAX_VALUE;
  long used;

  PartitionClient(PetalClient client, int partition) {
    this.client = client;
    this.partition = partition;
  }

  void read(long block, Consumer<byte[]> then) {
    reads.add(new Wanted(block, then));
  }

  void ask(Access access, Consumer<Reply> then) {
    questions.add(new Question(access, then));
  }

  void cut(Cut cut, Runnable then) {
    cuts.add(new Change<>(cut, then));
  }

  void put(Put put, Runnable then) {
    puts.add(new Change<>(put, then));
  }

  /**
   * Whether {@link #send} will begin a write of a few blocks, which is one step for the primary.
   */
  boolean beginsSmallWrite() {
    return writing == null
        && cuts.isEmpty()
        && !puts.isEmpty()
        && puts.stream().mapToLong(put -> put.what().bytes().length).sum() < Blocks.SIZE;
  }

  void send(Optional<Bundle> bundle) {
    if (reading == null && !(reads.isEmpty() && questions.isEmpty())) {
      reading = send(questions.isEmpty() ? nextRead() : questions.remove());
    }
    if (writing == null && !(cuts.isEmpty() && puts.isEmpty())) {
      writing = send(nextWrite(bundle.filter(it -> it.partitions().contains(partition))));
    }
  }

  private Sent send(Question question) {
    client.request(partition, ++number, question.access());
    return new Sent(number, question, new Backoff());
  }

  private Question nextRead() {
    List<Long> blocks = reads.stream().limit(Blocks.BATCH_BLOCKS).map(Wanted::block).toList();
    return new Question(
        new Read(client.generation(), blocks),
        reply ->
            reply.versions().forEach(version -> reads.remove().then().accept(version.bytes())));
  }

  private Question nextWrite(Optional<Bundle> bundle) {
    List<Runnable> waiting = new ArrayList<>();
    Write write =
        new Write(
            client.lease(),
            take(cuts, cut -> 0, waiting),
            take(puts, put -> put.bytes().length, waiting),
            bundle);
    return new Question(write, reply -> waiting.forEach(Runnable::run));
  }

  private static <T> List<T> take(
      Deque<Change<T>> changes, ToIntFunction<T> size, List<Runnable> waiting) {
    List<T> taken = new ArrayList<>();
    for (int bytes = 0;
        !changes.isEmpty() && bytes < Blocks.BATCH_BYTES && taken.size() < Blocks.BATCH_BLOCKS; ) {
      Change<T> change = changes.remove();
      taken.add(change.what());
      waiting.add(change.then());
      bytes += size.applyAsInt(change.what());
    }
    return taken;
  }

  boolean awaits(Reply reply) {
    return underWay().anyMatch(sent -> sent.number() == reply.number());
  }

  void onDone(Reply reply) {
    Sent answered;
    if (reading != null && reading.number() == reply.number()) {
      answered = reading;
      reading = null;
    } else {
      answered = writing;
      writing = null;
    }
    answered.question().then().accept(reply);
  }

  void onRefused() {
    underWay().forEach(sent -> sent.backoff().onAnswer());
  }

  int unansweredTicks() {
    return underWay().mapToInt(sent -> sent.backoff().unansweredTicks()).max().orElse(0);
  }

  /** The map that names another primary is then likely to come soon. */
  boolean awaitsSuspect() {
    return (reading != null || writing != null) && client.suspectsPrimary(partition);
  }

  /** True if it has repeated anything. */
  boolean repeat(Predicate<Backoff> due) {
    List<Sent> late = underWay().filter(sent -> due.test(sent.backoff())).toList();
    late.forEach(sent -> client.request(partition, sent.number(), sent.question().access()));
    return !late.isEmpty();
  }

  private Stream<Sent> underWay() {
    return Stream.of(reading, writing).filter(Objects::nonNull);
  }
}
