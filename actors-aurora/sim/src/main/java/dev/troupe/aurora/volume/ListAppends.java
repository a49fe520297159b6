package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.Volume.Transaction;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.History.Operation;
import dev.troupe.testkit.judge.Serializability;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.sim.Sim;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stands in for the SQL engine. Each of a few pages holds a list, to which transactions append, and
 * which snapshots read on any node.
 */
final class ListAppends {
  static final int LISTS = 8;

  /** Pages above the lists, which make some transactions longer than a message. */
  private static final int FILLERS = 4;

  int calls;
  int answered;

  private final VolumeWorld world;
  private final Sim sim;
  private final RandomGenerator random;
  private final History all = new History();

  /** Without the snapshots that may lag. */
  private final History inRealTime = new History();

  private long elements;

  /** The newest durable state that any client has seen. */
  private long seen;

  /** A transaction's reads, and the LSN at which it took effect. */
  private record Result(List<List<Long>> lists, long lsn) {}

  ListAppends(VolumeWorld world) {
    this.world = world;
    this.sim = world.sim;
    this.random = sim.random();
  }

  /**
   * A write at any node that takes itself for the writer, or a replica's read at any node. Each
   * such writer may also get an ordinary read, though it be cut off or frozen.
   */
  void step() {
    for (String node : nodesIn(State.OPEN, State.READ_ONLY)) {
      if (random.nextInt(3) == 0) {
        var unused = readCurrent(node, pages(), random.nextInt(4) == 0);
      }
    }
    List<String> writers = nodesIn(State.OPEN);
    if (!writers.isEmpty() && random.nextInt(3) > 0) {
      var unused = append(any(writers), pages(), random.nextInt(8) == 0);
    } else {
      Duration held = Duration.ofMillis(random.nextInt(8) == 0 ? random.nextInt(600) : 0);
      var unused = read(any(world.nodes), pages(), random.nextBoolean(), held);
    }
  }

  private List<String> nodesIn(State... states) {
    return world.nodes.stream()
        .filter(node -> List.of(states).contains(world.stateOf(node)) && sim.node(node).isUp())
        .toList();
  }

  /**
   * Reads the lists as an ordinary session does, which is told nothing of what others have seen.
   *
   * @param mayWrite whether it does so in a writing transaction, which then changes nothing
   */
  CompletableFuture<List<List<Long>>> readCurrent(String node, List<Long> pages, boolean mayWrite) {
    boolean[] committed = {false};
    Function<Snapshot, CompletionStage<Result>> work =
        snapshot ->
            images(snapshot, pages)
                .thenCompose(
                    images -> {
                      if (!mayWrite) {
                        return CompletableFuture.completedFuture(checked(snapshot, pages, images));
                      }
                      Commit commit = ((Transaction) snapshot).commit(List.of());
                      committed[0] = true;
                      return commit.durable().thenApply(done -> result(images, commit.lsn()));
                    })
                .whenComplete((result, failure) -> snapshot.close());
    return call(
        node,
        reads(pages),
        true,
        volume -> (mayWrite ? volume.begin() : volume.current()).thenCompose(work),
        () -> committed[0]);
  }

  /** Appends to each of the lists in one transaction, which also reads them. */
  CompletableFuture<List<List<Long>>> append(String node, List<Long> pages, boolean large) {
    long element = ++elements;
    List<Step> steps = new ArrayList<>(reads(pages));
    pages.forEach(page -> steps.add(new Append("page " + page, element)));
    List<Change> fillers = large ? fillers() : List.of();
    boolean replaces = random.nextInt(6) == 0;
    boolean[] appended = {false};
    Function<Transaction, CompletionStage<Result>> work =
        transaction ->
            images(transaction, pages)
                .thenCompose(
                    images -> {
                      List<Change> changes = new ArrayList<>(fillers);
                      for (int i = 0; i < pages.size(); i++) {
                        byte[] after = with(images.get(i), element);
                        changes.add(
                            replaces
                                ? Change.replace(pages.get(i), after)
                                : Change.between(pages.get(i), images.get(i), after));
                      }
                      Commit commit = transaction.commit(changes);
                      appended[0] = true;
                      return commit.durable().thenApply(done -> result(images, commit.lsn()));
                    })
                .whenComplete((result, failure) -> transaction.close());
    return call(node, steps, true, volume -> volume.begin().thenCompose(work), () -> appended[0]);
  }

  /**
   * Reads the lists from one snapshot.
   *
   * @param fresh whether it waits for all that any client has seen
   * @param held how long the snapshot is held before its first read
   */
  CompletableFuture<List<List<Long>>> read(
      String node, List<Long> pages, boolean fresh, Duration held) {
    long atLeast = fresh ? seen : 0;
    int incarnation = sim.node(node).lives();
    Function<Snapshot, CompletionStage<Result>> work =
        snapshot ->
            after(held, node, incarnation)
                .thenCompose(now -> images(snapshot, pages))
                .thenApply(images -> checked(snapshot, pages, images))
                .whenComplete((result, failure) -> snapshot.close());
    return call(
        node,
        reads(pages),
        fresh,
        volume -> volume.snapshot(atLeast).thenCompose(work),
        () -> false);
  }

  private CompletionStage<Void> after(Duration wait, String node, int incarnation) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    if (wait.isZero()) {
      over.complete(null);
    } else {
      sim.schedule(
          wait,
          () -> {
            if (sim.node(node).lives() == incarnation) {
              sim.node(node).tell((Runnable) () -> over.complete(null));
            }
          });
    }
    return over;
  }

  /** Compares the pages with the log. */
  private Result checked(Snapshot snapshot, List<Long> pages, List<byte[]> images) {
    Invariants log = world.invariants;
    log.onReadPoint(snapshot.lsn());
    for (int i = 0; i < pages.size(); i++) {
      long page = pages.get(i);
      String where = "page " + page + " at " + snapshot.lsn();
      boolean right = Arrays.equals(images.get(i), log.page(page, snapshot.lsn()));
      log.require(right, "a snapshot shows the log up to its read point", where);
    }
    return result(images, snapshot.lsn());
  }

  private CompletableFuture<List<List<Long>>> call(
      String node,
      List<Step> steps,
      boolean realTime,
      Function<Volume, CompletionStage<Result>> work,
      BooleanSupplier inDoubt) {
    String client = "c" + ++calls;
    List<Operation> operations =
        (realTime ? Stream.of(all, inRealTime) : Stream.of(all))
            .map(
                history ->
                    history.invoke(client, "", new Serializability.Transaction(steps), now()))
            .toList();
    return world
        .on(node, work)
        .whenComplete(
            (result, failure) -> {
              if (Sim.isUnwinding()) {
                return;
              }
              if (failure == null) {
                answered++;
                world.invariants.onReadPoint(result.lsn());
                seen = Math.max(seen, result.lsn());
                operations.forEach(operation -> operation.ok(result.lists(), now()));
              } else if (!isInDoubt(failure, inDoubt.getAsBoolean())) {
                operations.forEach(operation -> operation.failed(now()));
              }
            })
        .thenApply(Result::lists);
  }

  private boolean isInDoubt(Throwable failure, boolean appended) {
    if (failure.getCause() instanceof VolumeException refusal) {
      world.count("calls that ended with " + refusal.reason());
      boolean unknown = refusal.reason() == Reason.UNKNOWN_OUTCOME;
      world.invariants.require(
          unknown == appended, "a failure says what may be concluded", refusal);
      return unknown;
    }
    sim.found("a call fails only with a reason", failure.toString());
    return true;
  }

  void judge() {
    Serializability.violation(all, false)
        .ifPresent(why -> fail("the history is serializable", why));
    Serializability.violation(inRealTime, true)
        .ifPresent(why -> fail("commits and ordinary reads are linearizable", why));
  }

  private void fail(String rule, String why) {
    throw sim.failure(rule, why);
  }

  private static CompletionStage<List<byte[]>> images(Snapshot from, List<Long> pages) {
    List<CompletableFuture<byte[]>> reads =
        pages.stream().map(page -> from.read(page).toCompletableFuture()).toList();
    return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> reads.stream().map(CompletableFuture::join).toList());
  }

  /** A page has the list's length and then its elements, of two bytes each. */
  private static byte[] with(byte[] image, long element) {
    ByteBuffer page = ByteBuffer.wrap(image.clone());
    int length = page.getShort(0) + 1;
    return page.putShort(0, (short) length).putShort(2 * length, (short) element).array();
  }

  private static Result result(List<byte[]> images, long lsn) {
    return new Result(images.stream().map(ByteBuffer::wrap).map(ListAppends::list).toList(), lsn);
  }

  private static List<Long> list(ByteBuffer page) {
    return IntStream.rangeClosed(1, page.getShort(0))
        .mapToObj(at -> (long) page.getShort(2 * at))
        .toList();
  }

  private static List<Step> reads(List<Long> pages) {
    return pages.stream().<Step>map(page -> new Read("page " + page)).toList();
  }

  private List<Change> fillers() {
    List<Change> changes = new ArrayList<>();
    for (long page = LISTS; page < LISTS + FILLERS; page++) {
      byte[] bytes = new byte[random.nextInt(3) * 600];
      random.nextBytes(bytes);
      changes.add(Change.replace(page, Arrays.copyOf(bytes, Volume.PAGE_BYTES)));
    }
    return changes;
  }

  private List<Long> pages() {
    return random.longs(1 + random.nextInt(3), 0, LISTS).distinct().boxed().toList();
  }

  private String any(List<String> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  private long now() {
    return sim.now().toNanos();
  }
}
