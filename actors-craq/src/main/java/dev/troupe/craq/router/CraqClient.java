package dev.troupe.craq.router;

import dev.troupe.craq.CraqAdmin;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.CraqStatus;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.chain.Lease;
import dev.troupe.craq.chain.Server;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Command.Op;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Described;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Order;
import dev.troupe.craq.protocol.CraqMessage.Scanned;
import dev.troupe.craq.protocol.Outbox;
import dev.troupe.craq.protocol.RouterInput;
import dev.troupe.craq.store.Store;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The client and the operator's calls of one node.
 *
 * @param token the one that items must have, or null
 */
public record CraqClient(Host host, Calls calls, ActorRef<RouterInput> router, Long token)
    implements MetaCraq, CraqAdmin {

  /** Starts a node's router and server by a function that spawns an actor under a name. */
  public interface Spawner {
    <M> ActorRef<M> spawn(Behavior<M> behavior, String name);
  }

  public static CraqClient start(Host host, Supplier<Store> store, Spawner spawner) {
    Calls calls = new Calls(host);
    ActorRef<RouterInput> router = spawner.spawn(Router.create(host, calls), Host.ROUTER);
    spawner.spawn(host.outbox().inbox(), Outbox.INBOX);
    spawner.spawn(Server.create(host, store, router), Server.NAME);
    return new CraqClient(host, calls, router, null);
  }

  @Override
  public CompletionStage<Optional<Item>> get(Key key) {
    Answer local = readHere(Objects.requireNonNull(key, "key"));
    if (local instanceof Done done) {
      return CompletableFuture.completedFuture(Optional.ofNullable(done.item()));
    }
    host.meters().routedReads.increment();
    return item(local == null ? new Call.Get(key) : new Call.Change(Command.of(Op.GET, key, null)));
  }

  private Answer readHere(Key key) {
    Lease lease = host.lease().get();
    if (lease == null || lease.replicas().isEmpty()) {
      return null;
    }
    try {
      return lease.replicas().get(key.chain(lease.replicas().size())).readIfClean(key);
    } catch (UncheckedIOException failed) {
      return null; // the member meets the same failure and logs it, and another one answers
    }
  }

  @Override
  public CompletionStage<Result> set(Key key, byte[] value, int flags, Expiry expiry) {
    return store(Op.SET, key, value, flags, expiry);
  }

  @Override
  public CompletionStage<Result> add(Key key, byte[] value, int flags, Expiry expiry) {
    return store(Op.ADD, key, value, flags, expiry);
  }

  @Override
  public CompletionStage<Result> replace(Key key, byte[] value, int flags, Expiry expiry) {
    return store(Op.REPLACE, key, value, flags, expiry);
  }

  @Override
  public CompletionStage<Result> append(Key key, byte[] bytes) {
    return store(Op.APPEND, key, bytes, 0, Expiry.NEVER);
  }

  @Override
  public CompletionStage<Result> prepend(Key key, byte[] bytes) {
    return store(Op.PREPEND, key, bytes, 0, Expiry.NEVER);
  }

  private CompletionStage<Result> store(Op op, Key key, byte[] value, int flags, Expiry expiry) {
    return value.length > Item.MAX_BYTES
        ? CompletableFuture.completedFuture(Result.of(Status.TOO_LARGE))
        : result(new Command(op, key, value, flags, required(expiry), 0, 0, token));
  }

  @Override
  public CompletionStage<Result> increment(Key key, long delta) {
    return count(Op.INCREMENT, key, delta, 0, null);
  }

  @Override
  public CompletionStage<Result> increment(Key key, long delta, long initial, Expiry expiry) {
    return count(Op.INCREMENT, key, delta, initial, required(expiry));
  }

  @Override
  public CompletionStage<Result> decrement(Key key, long delta) {
    return count(Op.DECREMENT, key, delta, 0, null);
  }

  @Override
  public CompletionStage<Result> decrement(Key key, long delta, long initial, Expiry expiry) {
    return count(Op.DECREMENT, key, delta, initial, required(expiry));
  }

  private CompletionStage<Result> count(Op op, Key key, long delta, long initial, Expiry expiry) {
    return result(new Command(op, key, null, 0, expiry, delta, initial, token));
  }

  @Override
  public CompletionStage<Result> delete(Key key) {
    return result(new Command(Op.DELETE, key, null, 0, null, 0, 0, token));
  }

  @Override
  public CompletionStage<Result> touch(Key key, Expiry expiry) {
    return result(new Command(Op.TOUCH, key, null, 0, required(expiry), 0, 0, token));
  }

  @Override
  public CompletionStage<Optional<Item>> getAndTouch(Key key, Expiry expiry) {
    Objects.requireNonNull(key, "key");
    return item(new Call.Change(Command.of(Op.GET_AND_TOUCH, key, required(expiry))));
  }

  @Override
  public CompletionStage<Void> flushAll(Expiry when) {
    return submit(new Call.Change(Command.of(Op.FLUSH, null, required(when))))
        .thenApply(done -> null);
  }

  @Override
  public CompletionStage<Result> vivify(Key key, Expiry expiry) {
    return result(Command.of(Op.VIVIFY, key, required(expiry)));
  }

  @Override
  public CompletionStage<Result> claim(Key key) {
    return result(new Command(Op.CLAIM, key, null, 0, null, 0, 0, token));
  }

  @Override
  public CompletionStage<Result> invalidate(Key key, Expiry expiry) {
    return result(new Command(Op.INVALIDATE, key, null, 0, expiry, 0, 0, token));
  }

  @Override
  public CompletionStage<Result> countAndTouch(Key key, boolean up, long delta, Expiry expiry) {
    Op op = up ? Op.INCREMENT_AND_TOUCH : Op.DECREMENT_AND_TOUCH;
    return count(op, key, delta, 0, required(expiry));
  }

  @Override
  public MetaCraq ifToken(long wanted) {
    return new CraqClient(host, calls, router, wanted);
  }

  @Override
  public CompletionStage<CraqStatus> status() {
    return order(Order.Kind.STATUS, "");
  }

  @Override
  public CompletionStage<CraqStatus> drain(String node) {
    return order(Order.Kind.DRAIN, node);
  }

  @Override
  public CompletionStage<CraqStatus> undrain(String node) {
    return order(Order.Kind.UNDRAIN, node);
  }

  @Override
  public CompletionStage<CraqStatus> abandonLostChains() {
    return order(Order.Kind.ABANDON, "");
  }

  @Override
  public CompletionStage<Page> scan(int chain, Optional<Key> after) {
    return submit(new Call.PageOf(chain, Objects.requireNonNull(after, "after")))
        .thenApply(answer -> ((Scanned) answer).page());
  }

  private CompletionStage<CraqStatus> order(Order.Kind kind, String node) {
    return submit(new Call.ForManager(kind, Objects.requireNonNull(node, "node")))
        .thenApply(answer -> ((Described) answer).status());
  }

  private CompletionStage<Result> result(Command command) {
    Objects.requireNonNull(command.key(), "key");
    return submit(new Call.Change(command)).thenApply(answer -> ((Done) answer).result());
  }

  private CompletionStage<Optional<Item>> item(Call.What what) {
    return submit(what).thenApply(answer -> Optional.ofNullable(((Done) answer).item()));
  }

  private CompletableFuture<Answer> submit(Call.What what) {
    return calls.submit(what, router);
  }

  /** A null must fail in its caller, and not in the head. */
  private static Expiry required(Expiry expiry) {
    return Objects.requireNonNull(expiry, "expiry");
  }
}
