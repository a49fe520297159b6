package dev.troupe.tx;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Begin;
import dev.troupe.tx.TxMessage.Branch;
import dev.troupe.tx.TxMessage.Caller;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.CommitAlone;
import dev.troupe.tx.TxMessage.Decide;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.GetTimestamp;
import dev.troupe.tx.TxMessage.Granted;
import dev.troupe.tx.TxMessage.Lock;
import dev.troupe.tx.TxMessage.Read;
import dev.troupe.tx.TxMessage.Request;
import dev.troupe.tx.TxMessage.Ticket;
import dev.troupe.tx.TxMessage.Write;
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
import java.util.function.Function;

/**
 * The client's side of one attempt: it gathers writes, takes their locks, and asks for the commit.
 */
final class Attempt implements Transaction {

  /** The part of one participant. A value of null deletes. */
  private static final class Part {
    final SortedMap<String, byte[]> writes = new TreeMap<>();
    final Set<String> locked = new HashSet<>();
    Ticket ticket;
    boolean resource;
  }

  private final SiteCalls calls;
  private final TxId id;
  private final long deadline;
  private final Map<Site, Part> parts = new TreeMap<>(Comparator.comparing(Site::name));

  /**
   * Completes when the body has ended and all requests are answered; fails with the first of them.
   */
  private final CompletableFuture<Void> answered = new CompletableFuture<>();

  private int unanswered = 1;
  private long bytes;
  private boolean closed;

  Attempt(SiteCalls calls, TxId id, long deadline) {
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
    return read(participant, new KeyRange(from, to), false);
  }

  @Override
  public synchronized CompletionStage<Optional<byte[]>> getForUpdate(Site participant, String key) {
    part(participant).locked.add(key);
    return read(participant, KeyRange.of(key), true)
        .thenApply(rows -> Optional.ofNullable(rows.get(key)));
  }

  private synchronized CompletionStage<SortedMap<String, byte[]>> read(
      Site site, KeyRange range, boolean forUpdate) {
    Map<String, byte[]> own = new TreeMap<>(range.in(part(site).writes));
    count(Sizes.of(range.isOneKey() ? range.from() : range.from() + range.to(), null));
    return ask(site, caller -> new Read(caller, id, range, forUpdate))
        .thenApply(
            granted -> {
              SortedMap<String, byte[]> rows = SiteCalls.copy(granted.rows());
              own.forEach(
                  (key, value) ->
                      rows.compute(key, (same, old) -> value == null ? null : value.clone()));
              return rows;
            });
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
  public synchronized CompletionStage<Void> enlist(Site resource) {
    part(resource).resource = true;
    return ask(resource, caller -> new Lock(caller, id, List.of())).thenRun(() -> {});
  }

  private Part part(Site site) {
    if (closed) {
      throw new IllegalStateException("the transaction " + id + " has ended");
    }
    return parts.computeIfAbsent(site, any -> new Part());
  }

  private CompletionStage<Granted> ask(Site site, Function<Caller, Request> request) {
    CompletableFuture<Granted> answer =
        calls
            .ask(site, deadline, Granted.class, request)
            .thenApply(granted -> noted(site, granted));
    unanswered++;
    return answer.whenComplete((granted, failure) -> onAnswer(failure));
  }

  /** After a failure the locks elsewhere go at once, though the body may wait for other answers. */
  private synchronized void onAnswer(Throwable failure) {
    if (failure != null && answered.completeExceptionally(failure)) {
      cancel();
    } else if (--unanswered == 0) {
      answered.complete(null);
    }
  }

  private synchronized Granted noted(Site site, Granted granted) {
    Part part = parts.get(site);
    if (part.ticket != null && !part.ticket.equals(granted.ticket())) {
      throw new TxException(Reason.CONFLICT, site.name() + " has lost the transaction's locks");
    }
    part.ticket = granted.ticket();
    return granted;
  }

  /** All locks come before the timestamp, and before any participant may free its own. */
  synchronized CompletionStage<?> commit() {
    closed = true;
    parts.forEach(
        (site, part) -> {
          List<String> keys =
              part.writes.keySet().stream().filter(key -> !part.locked.contains(key)).toList();
          if (!keys.isEmpty()) {
            ask(site, caller -> new Lock(caller, id, keys));
          }
        });
    onAnswer(null);
    return answered.thenCompose(all -> decide());
  }

  private synchronized CompletionStage<Done> decide() {
    List<Branch> branches = new ArrayList<>();
    parts.forEach(
        (site, part) ->
            branches.add(
                new Branch(
                    site,
                    part.ticket,
                    part.writes.entrySet().stream()
                        .map(row -> new Write(row.getKey(), row.getValue()))
                        .toList())));
    Site coordinator = calls.setup().coordinator();
    if (branches.isEmpty()) {
      return CompletableFuture.completedFuture(new Done());
    }
    Branch first = branches.get(0);
    if (branches.size() == 1 && !parts.get(first.site()).resource) {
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
                    caller -> new Decide(caller, id, ticket, branches)));
  }

  /**
   * Fails, with the first refusal if there was one. The body's own exception counts only if what it
   * has read is one state: else it may have thrown because of that.
   */
  synchronized <T> CompletionStage<T> fail(Throwable thrown) {
    closed = true;
    CompletableFuture<?> consistent = answered;
    if (thrown instanceof TxException) {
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

  synchronized void cancel() {
    parts
        .keySet()
        .forEach(
            site ->
                site.send(calls.setup().network(), new Cancel(id, "its client has given it up")));
  }
}
