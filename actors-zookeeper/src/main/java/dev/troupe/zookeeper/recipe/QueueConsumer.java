package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Hands the items of a {@link QueueProducer}'s queue to one worker, one at a time. An ephemeral
 * (§2.1) claims the item, which stays in the queue until the worker is done. So no item is lost. It
 * goes to a worker again if this one stops or its session expires.
 *
 * <pre>
 * looking -> claiming -> fetching -> working -> finishing
 * </pre>
 *
 * <p>Items come oldest first, but a repeated one may follow younger ones. A worker whose session
 * has expired must still say {@link Done} to get the next item.
 */
public final class QueueConsumer extends Recipe {
  /** So many items are tried before the queue is listed again. */
  private static final int BATCH = 64;

  /**
   * The worker is done with the item of this name, and takes the next one. The item leaves the
   * queue only if the session of its claim still lives.
   */
  public record Done(String name) {}

  /** What the worker hears. A {@link Failure} is the last. */
  public sealed interface Event permits Item, Failure {}

  /**
   * A piece of work. If it comes again, it has the same name and a higher token.
   *
   * @param token the czxid of its claim, by which a resource refuses an earlier worker of the item
   */
  public record Item(String name, byte[] data, long token) implements Event {}

  /** The token of this consumer's claim and the item's content, each if it is there. */
  private record Fetched(Optional<Long> token, Optional<byte[]> data) {}

  private final ActorRef<Event> worker;
  private final String items;
  private final String claims;
  private final String id;
  private final Deque<String> candidates = new ArrayDeque<>();

  /** The item that this consumer may have claimed, and the outcome of the claim; or null. */
  private String item;

  private CompletionStage<Boolean> claimed;
  private boolean done;

  private QueueConsumer(Setup setup, ActorRef<Event> worker) {
    super(setup);
    this.worker = worker;
    items = QueueProducer.items(path);
    claims = Znodes.child(path, "claims");
    id = client.uniqueId();
    serve(worker);
  }

  public static Behavior<Done> create(ZooKeeperClient client, String path, ActorRef<Event> worker) {
    return behavior(client, path, setup -> new QueueConsumer(setup, worker).next());
  }

  private Behavior<Object> next() {
    session = client.session();
    item = candidates.poll();
    done = false;
    return item == null ? looking() : claiming();
  }

  private Behavior<Object> looking() {
    Watch watch = newWatch();
    return asking(
        asked ->
            list(asked, items, watch)
                .thenCombine(list(asked, claims, watch), QueueConsumer::unclaimed),
        free -> {
          candidates.addAll(free);
          return free.isEmpty() ? awaiting(watch.fired(), event -> next()) : next();
        });
  }

  private static CompletionStage<List<String>> list(Znodes znodes, String folder, Watch watch) {
    return Steps.needing(
        znodes, folder, CreateMode.PERSISTENT, () -> znodes.getChildren(folder, watch));
  }

  private static List<String> unclaimed(List<String> all, List<String> claimed) {
    Set<String> taken = new HashSet<>(claimed);
    return Sequential.inOrder(all).stream()
        .map(Sequential::name)
        .filter(name -> !taken.contains(name))
        .limit(BATCH)
        .toList();
  }

  private Behavior<Object> claiming() {
    ZooKeeperSession asked = session;
    String claim = Znodes.child(claims, item);
    claimed =
        asked.insist(
            () -> Znodes.recover(claim(asked, claim), Code.NODEEXISTS, false),
            () -> Steps.orElse(claim(asked, claim), Code.NODEEXISTS, () -> isOwn(asked, claim)));
    return awaiting(claimed, own -> own ? fetching() : next());
  }

  private CompletionStage<Boolean> claim(ZooKeeperSession asked, String claim) {
    return Znodes.optional(asked.create(claim, bytes(id), CreateMode.EPHEMERAL))
        .thenApply(created -> created.isPresent());
  }

  private CompletionStage<Boolean> isOwn(ZooKeeperSession asked, String claim) {
    return tokenOf(asked, claim).thenApply(Optional::isPresent);
  }

  /** Empty unless the claim is this consumer's. */
  private CompletionStage<Optional<Long>> tokenOf(ZooKeeperSession asked, String claim) {
    return Znodes.optional(asked.getData(claim))
        .thenApply(
            found ->
                found
                    .filter(it -> it.stat().getEphemeralOwner() == asked.id())
                    .filter(it -> text(it.data()).equals(id))
                    .map(it -> it.stat().getCzxid()));
  }

  /** Another consumer may have finished the item since it was listed. */
  private Behavior<Object> fetching() {
    String itemPath = Znodes.child(items, item);
    String claim = Znodes.child(claims, item);
    return asking(
        asked ->
            tokenOf(asked, claim)
                .thenCombine(
                    Znodes.optional(asked.getData(itemPath)),
                    (token, found) -> new Fetched(token, found.map(it -> it.data()))),
        found -> {
          if (found.data().isEmpty()) {
            candidates.clear(); // the others are ahead of this list
            return finishing();
          }
          return found
              .token()
              .map(token -> working(found.data().get(), token))
              .orElseGet(this::next);
        });
  }

  private Behavior<Object> working(byte[] data, long token) {
    worker.tell(new Item(item, data, token));
    return resting()
        .onMessage(Done.class, said -> said.name().equals(item), said -> finishing())
        .build();
  }

  /** The claim goes last. By then the item is gone, so it does not matter whose claim it is. */
  private Behavior<Object> finishing() {
    done = true;
    String name = item;
    return asking(asked -> remove(asked, name), removed -> next());
  }

  private CompletionStage<Void> remove(ZooKeeperSession asked, String name) {
    return Steps.delete(asked, Znodes.child(items, name))
        .thenCompose(deleted -> Steps.delete(asked, Znodes.child(claims, name)));
  }

  @Override
  Behavior<Object> failed(ZooKeeperFailure cause) {
    if (cause instanceof ZooKeeperFailure.Expired) {
      // The item stays even if it is done: a resource may have refused this worker for its heir.
      candidates.clear();
      return next();
    }
    worker.tell(Failure.of(cause));
    done = false;
    return Behaviors.stopped();
  }

  /** Gives back an item that is not done. */
  @Override
  void stopped() {
    if (item == null || done) {
      return;
    }
    ZooKeeperSession asked = session;
    String claim = Znodes.child(claims, item);
    Steps.warnIfRefused(claimed.thenCompose(outcome -> asked.insist(() -> giveBack(asked, claim))));
  }

  /** After a lost answer the name may be another consumer's claim already. */
  private CompletionStage<Void> giveBack(ZooKeeperSession asked, String claim) {
    return asked
        .sync()
        .thenCompose(synced -> isOwn(asked, claim))
        .thenCompose(
            own -> own ? Steps.delete(asked, claim) : CompletableFuture.completedFuture(null));
  }
}
