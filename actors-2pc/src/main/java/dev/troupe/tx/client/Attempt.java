package dev.troupe.tx.client;

import dev.troupe.net.Failures;
import dev.troupe.tx.EntityStep;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Page;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.Sizes;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Begin;
import dev.troupe.tx.protocol.TxMessage.Branch;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Changed;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Keyed;
import dev.troupe.tx.protocol.TxMessage.ListUnfinished;
import dev.troupe.tx.protocol.TxMessage.Lock;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.protocol.TxMessage.Write;
import dev.troupe.tx.site.RowPages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's side of one attempt: it gathers writes, takes their locks, and asks for the commit.
 */
public final class Attempt implements Transaction {

  private static final Logger LOG = LoggerFactory.getLogger("dev.troupe.tx.Transactions");

  /** The part of one participant. A value of null deletes. */
  private static final class Part {
    final SortedMap<String, byte[]> writes = new TreeMap<>();
    final Set<String> locked = new HashSet<>();
    Ticket ticket;
    boolean resource;

    // Of an entity:
    int steps;
    boolean changed;
    CompletableFuture<?> lastStep = CompletableFuture.completedFuture(null);

    boolean isEntityOnlyRead() {
      return steps > 0 && !changed;
    }
  }

  private final SiteCalls calls;
  private final TxId id;
  private final long deadline;
  private final Map<Site, Part> parts = new TreeMap<>(Comparator.comparing(Site::id));

  /**
   * Completes when the body has ended and all requests are answered; fails with the first of them.
   */
  private final CompletableFuture<Void> answered = new CompletableFuture<>();

  private final BodyStages stages;

  private int unanswered = 1;
  private long bytes;
  private boolean closed;
  private boolean cancelled;
  private boolean hasLostCall;

  /** Null until the commit has begun. */
  private CompletableFuture<?> decision;

  /** The first of an entity. It holds even if the body catches it, or does not wait for it. */
  private TxException refusal;

  public Attempt(SiteCalls calls, TxId id, long deadline, Executor later) {
    this.stages = new BodyStages(later);
    this.calls = calls;
    this.id = id;
    this.deadline = deadline;
  }

  @Override
  public TxId id() {
    return id;
  }

  @Override
  public CompletionStage<SortedMap<String, byte[]>> scan(Site participant, String from, String to) {
    return stages.of(read(participant, new KeyRange(from, to), false, 0).thenApply(Page::items));
  }

  @Override
  public CompletionStage<Page<SortedMap<String, byte[]>>> scan(
      Site participant, String from, String to, int limit) {
    return stages.of(read(participant, new KeyRange(from, to), false, RowPages.checked(limit)));
  }

  @Override
  public CompletionStage<Optional<byte[]>> get(Site participant, String key) {
    return stages.of(readKey(participant, key, false));
  }

  @Override
  public CompletionStage<Optional<byte[]>> getForUpdate(Site participant, String key) {
    return stages.of(readKey(participant, key, true));
  }

  private synchronized CompletionStage<Optional<byte[]>> readKey(
      Site site, String key, boolean forUpdate) {
    if (forUpdate) {
      part(site).locked.add(key);
    }
    return read(site, KeyRange.of(key), forUpdate, 0)
        .thenApply(page -> Optional.ofNullable(page.items().get(key)));
  }

  private synchronized CompletionStage<Page<SortedMap<String, byte[]>>> read(
      Site site, KeyRange range, boolean forUpdate, int limit) {
    SortedMap<String, byte[]> own = new TreeMap<>(range.in(part(site).writes));
    count(Sizes.of(range.isOneKey() ? range.from() : range.from() + range.to(), null));
    return ask(site, caller -> new Read(caller, id, range, forUpdate, limit))
        .thenApply(granted -> RowPages.of(granted, own, limit));
  }

  @Override
  public void put(Site participant, String key, byte[] value) {
    write(participant, key, value.clone());
  }

  @Override
  public void delete(Site participant, String key) {
    write(participant, key, null);
  }

  private synchronized void write(Site site, String key, byte[] value) {
    Map<String, byte[]> writes = part(site).writes;
    count(Sizes.of(key, value) - (writes.containsKey(key) ? Sizes.of(key, writes.get(key)) : 0));
    writes.put(key, value);
  }

  private void count(long more) {
    bytes += more;
    if (bytes > calls.setup().settings().maxBytes()) {
      TxException over =
          new TxException(
              Reason.TOO_LARGE, "the transaction is over the limit troupe.tx.max-bytes");
      answered.completeExceptionally(over);
      throw over;
    }
  }

  @Override
  public CompletionStage<Void> enlist(Site resource) {
    return stages.of(join(resource));
  }

  /** Makes the stage of a call, with all that the body derives from it, a part of the attempt. */
  public <T> CompletionStage<T> including(CompletionStage<T> call) {
    return stages.of(call);
  }

  /** Runs the body, and waits for the stages that it has left behind, unless a call fails first. */
  public <T> CompletionStage<T> play(Function<Transaction, CompletionStage<T>> body) {
    return stages.play(() -> body.apply(this), answered);
  }

  /** Continues the message of an attempt that is over its time. */
  public String whyLate() {
    if (stages.holdsAnswers()) {
      return ", as a function of its body has not returned; a body that blocks needs runBlocking";
    }
    return stages.hasEnded() ? ", waiting for a stage that its body did not return" : "";
  }

  /** Throws the failure, which holds even if the body catches it. */
  public synchronized void abortIfOpen(RuntimeException failure) {
    if (!closed) {
      answered.completeExceptionally(failure);
      throw failure;
    }
  }

  public synchronized CompletionStage<Void> join(Site resource) {
    part(resource).resource = true;
    return ask(resource, caller -> new Lock(caller, id, List.of())).thenRun(() -> {});
  }

  public synchronized boolean usesSeveralSites() {
    return parts.size() > 1;
  }

  /** The entity's state after the step. */
  public synchronized <S> CompletionStage<S> change(EntityStep<S> call) {
    Site entity = call.entity();
    String entityId = call.entityId();
    Payload change = call.change();
    Part part = part(entity);
    int step = ++part.steps;
    part.changed |= change != null;
    count(step == 1 ? Sizes.of(entity) : 0);
    count(Sizes.of(entityId, change == null ? null : change.bytes()));
    BiFunction<Payload, Payload, CompletableFuture<Changed>> send =
        (sent, next) ->
            calls
                .ask(
                    entity,
                    deadline,
                    Changed.class,
                    caller -> new Change(caller, id, step, entityId, sent, next, null))
                .thenApply(changed -> noted(entity, changed));
    CompletableFuture<EntityStep.Result<S>> answer =
        part.lastStep.thenCompose(before -> call.run(send)).thenApply(this::withFirstRefusal);
    part.lastStep = answer;
    return awaited(answer).thenApply(EntityStep.Result::stateUnlessRefused);
  }

  /** Tells whether the order has found what it is about. */
  public synchronized CompletionStage<Boolean> order(
      Site entity, String entityId, EntityOrder order) {
    Part part = part(entity);
    int step = ++part.steps;
    count(step == 1 ? Sizes.of(entity) + Sizes.of(entityId, null) : 0);
    CompletableFuture<Boolean> answer =
        part.lastStep
            .thenCompose(
                before ->
                    calls.ask(
                        entity,
                        deadline,
                        Changed.class,
                        caller -> new Change(caller, id, step, entityId, null, null, order)))
            .thenApply(changed -> noted(part, order, noted(entity, changed).found()));
    part.lastStep = answer;
    return awaited(answer);
  }

  private synchronized boolean noted(Part part, EntityOrder order, boolean found) {
    part.changed |= order.writes(found);
    return found;
  }

  private Changed noted(Site entity, Changed changed) {
    note(entity, changed.ticket());
    return changed;
  }

  private synchronized <S> EntityStep.Result<S> withFirstRefusal(EntityStep.Result<S> result) {
    if (refusal == null) {
      refusal = result.refusal();
    }
    return result.refusal() == null ? result : new EntityStep.Result<>(null, refusal);
  }

  private Part part(Site site) {
    if (closed) {
      throw lateCall(site);
    }
    return parts.computeIfAbsent(site, any -> new Part());
  }

  /** The caller is most likely a stage that nobody looks at, so throwing is not enough. */
  private IllegalStateException lateCall(Site site) {
    IllegalStateException late =
        new IllegalStateException(
            "the transaction %s has ended before this call to %s: return a stage that waits for it"
                .formatted(id, site.id()));
    if (decision != null && !answered.completeExceptionally(late) && !hasLostCall) {
      hasLostCall = true;
      var unused = decision.whenComplete((done, failure) -> reportLost(site, late, failure));
    }
    return late;
  }

  private void reportLost(Site site, IllegalStateException late, Throwable ofCommit) {
    if (ofCommit == null
        || (Failures.cause(ofCommit) instanceof TxException typed
            && typed.reason() == Reason.UNKNOWN_OUTCOME)) {
      String what = "a call of its body came too late for the commit, and is lost";
      HeuristicOutcome outcome =
          new HeuristicOutcome(id, site.id(), true, calls.setup().clock().wallMillis(), what);
      LOG.error("heuristic outcome: {}", outcome, late);
      calls.client().tell(new TxClient.Lost(outcome));
    }
  }

  private CompletionStage<Granted> ask(Site site, Function<Caller, Request> request) {
    return awaited(
        calls
            .ask(site, deadline, Granted.class, request)
            .thenApply(
                granted -> {
                  note(site, granted.ticket());
                  return granted;
                }));
  }

  private <A> CompletionStage<A> awaited(CompletableFuture<A> answer) {
    unanswered++;
    return answer.whenComplete((given, failure) -> onAnswer(failure));
  }

  /** After a failure the locks elsewhere go at once, though the body may wait for other answers. */
  private synchronized void onAnswer(Throwable failure) {
    if (failure != null && answered.completeExceptionally(failure)) {
      cancel();
    } else if (--unanswered == 0) {
      answered.complete(null);
    }
  }

  private synchronized void note(Site site, Ticket ticket) {
    if (cancelled) {
      // The site has missed the Cancel, and would keep this lock until the time limit.
      cancelAt(site);
    }
    Part part = parts.get(site);
    if (part.ticket != null && !part.ticket.equals(ticket)) {
      throw new TxException(Reason.CONFLICT, site.id() + " has lost the transaction's locks");
    }
    part.ticket = ticket;
  }

  /**
   * All locks come before the timestamp, and before any participant may free its own.
   *
   * @param keyed null unless the transaction has an idempotency key
   * @return the resources that have not confirmed the commit in time
   */
  public synchronized CompletionStage<List<String>> commit(Keyed keyed) {
    closed = true;
    count(keyed == null ? 0 : Sizes.of(keyed));
    parts.forEach(
        (site, part) -> {
          List<String> keys =
              part.writes.keySet().stream().filter(key -> !part.locked.contains(key)).toList();
          if (!keys.isEmpty()) {
            ask(site, caller -> new Lock(caller, id, keys));
          }
        });
    onAnswer(null);
    decision = answered.thenCompose(all -> decide(keyed));
    return decision.thenCompose(done -> awaitResources());
  }

  /** Readers of tables and entities wait for the locks, but those of a database may take none. */
  private synchronized CompletionStage<List<String>> awaitResources() {
    long limit = calls.setup().after(calls.setup().settings().commitTimeout());
    CompletionStage<List<String>> pending = CompletableFuture.completedFuture(List.of());
    for (Site site : parts.keySet()) {
      if (parts.get(site).resource) {
        pending =
            pending.thenCombine(
                calls
                    .ask(site, limit, Answer.class, caller -> new ListUnfinished(caller, id))
                    .handle((done, failure) -> Stream.ofNullable(failure).map(any -> site.id())),
                (before, more) -> Stream.concat(before.stream(), more).toList());
      }
    }
    return pending;
  }

  private synchronized CompletionStage<Done> decide(Keyed keyed) {
    if (refusal != null) {
      TxException refused = refusal;
      return validateReads().thenCompose(yes -> CompletableFuture.failedFuture(refused));
    }
    if (keyed == null && parts.values().stream().allMatch(Part::isEntityOnlyRead)) {
      return validateReads().thenApply(yes -> new Done()); // entities have no timestamps
    }
    List<Branch> branches = new ArrayList<>();
    parts.forEach(
        (site, part) ->
            branches.add(
                part.isEntityOnlyRead()
                    ? Branch.readOnly(site, part.ticket)
                    : new Branch(
                        site,
                        part.ticket,
                        part.writes.entrySet().stream()
                            .map(row -> new Write(row.getKey(), row.getValue()))
                            .toList())));
    Site coordinator = calls.setup().coordinator();
    Branch first = branches.size() == 1 && keyed == null ? branches.get(0) : null;
    if (first != null && !parts.get(first.site()).resource && !first.site().isEntity()) {
      return calls
          .ask(coordinator, deadline, Ticket.class, GetTimestamp::new)
          .thenCompose(
              now ->
                  calls.ask(
                      first.site(),
                      calls.wholeTime(),
                      Done.class,
                      caller -> new CommitAlone(caller, id, now.number(), first)));
    }
    return calls
        .ask(coordinator, deadline, Ticket.class, caller -> new Begin(caller, id))
        .thenCompose(
            ticket ->
                calls.ask(
                    coordinator,
                    calls.wholeTime(),
                    Done.class,
                    caller -> new Decide(caller, id, ticket, branches, keyed)));
  }

  /**
   * Fails, with the first refusal if there was one. The body's own exception counts only if what it
   * has read is one state: else it may have thrown because of that. So does an entity's refusal.
   */
  public synchronized <T> CompletionStage<T> fail(Throwable thrown) {
    closed = true;
    CompletableFuture<?> consistent = answered;
    if (thrown instanceof TxException && !thrown.equals(refusal)) {
      answered.completeExceptionally(thrown);
    } else if (!answered.isDone()) {
      consistent = validateReads();
    }
    return consistent.thenCompose(yes -> CompletableFuture.failedFuture(thrown));
  }

  private CompletableFuture<?> validateReads() {
    return CompletableFuture.allOf(
        parts.entrySet().stream()
            .filter(part -> part.getValue().ticket != null && !part.getValue().resource)
            .map(part -> new Branch(part.getKey(), part.getValue().ticket, List.of()))
            .map(
                reads ->
                    calls.ask(
                        reads.site(),
                        calls.wholeTime(),
                        Done.class,
                        caller -> new CommitAlone(caller, id, 0, reads)))
            .toArray(CompletableFuture<?>[]::new));
  }

  public synchronized void cancel() {
    cancelled = true;
    parts.keySet().forEach(this::cancelAt);
    stages.abandon();
  }

  private void cancelAt(Site site) {
    site.send(calls.setup().network(), new Cancel(id, "its client has given it up"));
  }
}
