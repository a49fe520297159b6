package dev.troupe.vmft.node;

import dev.troupe.vmft.GuestLog;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.GuestStatus.State;
import dev.troupe.vmft.Guests;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.copy.Checkpoints;
import dev.troupe.vmft.gateway.Ports;
import dev.troupe.vmft.machine.Loader;
import dev.troupe.vmft.protocol.ClientInput;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.HypervisorInput;
import dev.troupe.vmft.protocol.LibraryInput;
import dev.troupe.vmft.protocol.VmMessage.Answer;
import dev.troupe.vmft.protocol.VmMessage.Described;
import dev.troupe.vmft.protocol.VmMessage.Logged;
import dev.troupe.vmft.protocol.VmMessage.Order;
import dev.troupe.vmft.protocol.VmMessage.Order.Kind;
import dev.troupe.vmft.storage.Folder;
import dev.troupe.vmft.storage.Library;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Starts a node's actors, and turns calls from any thread into their messages. */
public final class NodeGuests implements Guests {

  private static final int REFRESH_TICKS = 10;

  public interface Spawner {
    <M> ActorRef<M> spawn(Behavior<M> behavior, String name);
  }

  private record Hosting(ActorRef<LibraryInput> library, ActorRef<HypervisorInput> hypervisor) {}

  private final Host host;
  private final Spawner spawner;
  private final ActorRef<ClientInput> client;
  private final Map<Object, CompletableFuture<?>> open = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private volatile Optional<Hosting> hosting = Optional.empty();
  private volatile List<GuestStatus> lastHeard = List.of();
  private volatile boolean isReady;
  private volatile boolean hasNewRecords;
  private volatile boolean isClosed;
  private volatile boolean isRefreshing;
  private long ticks;

  public NodeGuests(Host host, Spawner spawner) {
    this.host = host;
    this.spawner = spawner;
    this.client = spawner.spawn(Client.create(host, this::refresh), Client.NAME);
  }

  /** Lets the node have copies and gateways; with the nodes that may have programs. */
  public Checkpoints hostGuests(
      Folder folder, Loader loader, Ports ports, Supplier<List<String>> nodes) throws IOException {
    Checkpoints checkpoints = new Checkpoints(folder);
    ActorRef<LibraryInput> library =
        spawner.spawn(Library.create(host, folder, loader, nodes), Library.NAME);
    Behavior<HypervisorInput> hypervisor =
        Hypervisor.create(host, ports, checkpoints, library, () -> hasNewRecords = true);
    hosting = Optional.of(new Hosting(library, spawner.spawn(hypervisor, Hypervisor.NAME)));
    return checkpoints;
  }

  /** A node is ready only with a list, or its status would hide a guest that was lost. */
  private void refresh() {
    boolean isChanging = lastHeard.stream().anyMatch(it -> it.state() == State.UNAVAILABLE);
    boolean isDue = ++ticks % REFRESH_TICKS == 0 && isReady;
    if ((isDue || hasNewRecords || isChanging) && !isRefreshing) {
      hasNewRecords = false;
      isRefreshing = true;
      var unused =
          list()
              .whenComplete(
                  (guests, failure) -> {
                    lastHeard = failure == null ? guests : List.of();
                    if (failure == null) {
                      isReady = true;
                    } else {
                      hasNewRecords = true;
                    }
                    isRefreshing = false;
                  });
    }
  }

  public List<GuestStatus> lastHeard() {
    return lastHeard;
  }

  public boolean isReady() {
    return isReady;
  }

  /** Ends all calls, and completes when the copies have written their checkpoints. */
  public CompletableFuture<Void> leave() {
    isClosed = true;
    open.values().forEach(NodeGuests::failAsClosed);

    hosting.ifPresentOrElse(
        own -> own.hypervisor().tell(new Hypervisor.Leave(left)), () -> left.complete(null));
    return left;
  }

  /** The actors have ended, in order or not. */
  public void onTerminated() {
    leave().complete(null);
  }

  private static void failAsClosed(CompletableFuture<?> call) {
    call.completeExceptionally(new VmException(Reason.UNAVAILABLE, "this node has stopped"));
  }

  @Override
  public CompletionStage<GuestStatus> run(GuestSpec spec, byte[] program) {
    if (hosting.isEmpty()) {
      return CompletableFuture.failedFuture(
          new VmException(Reason.REFUSED, "this node runs no guests"));
    }
    int max = host.settings().maxProgramBytes();
    if (program.length > max) {
      String why = "the program has %s bytes, and troupe.vm.max-program-bytes is %s";
      return CompletableFuture.failedFuture(
          new VmException(Reason.BAD_PROGRAM, why.formatted(program.length, max)));
    }
    CompletableFuture<String> stored = opened();
    hosting.orElseThrow().library().tell(new Library.Store(program.clone(), stored));
    return offActor(stored)
        .thenCompose(hash -> one(order(Kind.RUN, spec.name(), Optional.of(spec), hash, 0)));
  }

  @Override
  public CompletionStage<List<GuestStatus>> list() {
    return call(order(Kind.LIST, "")).thenApply(answer -> ((Described) answer).guests());
  }

  @Override
  public CompletionStage<GuestStatus> status(String name) {
    return one(order(Kind.STATUS, name));
  }

  @Override
  public CompletionStage<GuestStatus> await(
      String name, Predicate<GuestStatus> condition, Duration limit) {
    AtomicReference<String> last = new AtomicReference<>("the arbiter does not answer");
    Predicate<Answer> isMet =
        answer -> {
          GuestStatus status = only(answer);
          if (condition.test(status)) {
            return true;
          }
          String state = status.state().name().toLowerCase(Locale.ROOT);
          last.set("the guest %s is %s".formatted(name, state) + suffix(status.detail()));
          if (status.state() == State.EXITED || status.state() == State.FAILED) {
            throw new VmException(
                Reason.ENDED, "the guest " + name + " has ended: " + status.detail());
          }
          return false;
        };
    Supplier<String> late = () -> "after " + limit.toSeconds() + " s " + last.get();
    return call(order(Kind.STATUS, name), limit, isMet, late).thenApply(NodeGuests::only);
  }

  private static String suffix(String detail) {
    return detail.isEmpty() ? "" : " (" + detail + ")";
  }

  @Override
  public CompletionStage<GuestLog> logs(String name, long from) {
    return call(order(Kind.LOGS, name, Optional.empty(), "", from))
        .thenApply(answer -> ((Logged) answer).log());
  }

  @Override
  public CompletionStage<GuestStatus> move(String name, Optional<String> node) {
    return one(order(Kind.MOVE, name, Optional.empty(), cut(node.orElse("")), 0));
  }

  @Override
  public CompletionStage<GuestStatus> stop(String name) {
    return one(order(Kind.STOP, name));
  }

  @Override
  public CompletionStage<GuestStatus> start(String name) {
    return one(order(Kind.START, name));
  }

  @Override
  public CompletionStage<GuestStatus> startFromCheckpoint(String name) {
    return one(order(Kind.START_FROM_CHECKPOINT, name));
  }

  @Override
  public CompletionStage<GuestStatus> startEmpty(String name) {
    return one(order(Kind.START_EMPTY, name));
  }

  @Override
  public CompletionStage<GuestStatus> abandon(String name) {
    return one(order(Kind.ABANDON, name));
  }

  /** Asks for the status first, as the answer to a repeated order no longer has it. */
  @Override
  public CompletionStage<GuestStatus> remove(String name) {
    return status(name)
        .thenCompose(last -> call(order(Kind.REMOVE, name)).thenApply(answer -> last));
  }

  private Order order(Kind kind, String name) {
    return order(kind, name, Optional.empty(), "", 0);
  }

  private Order order(Kind kind, String name, Optional<GuestSpec> spec, String text, long from) {
    long id = host.random().nextLong(1, Long.MAX_VALUE);
    return new Order(id, host.node(), kind, cut(name), spec, text, from);
  }

  /** No guest or node has so long a name, and a message must stay small. */
  private static String cut(String name) {
    return name.substring(0, Math.min(name.length(), 256));
  }

  private CompletionStage<GuestStatus> one(Order order) {
    return call(order).thenApply(NodeGuests::only);
  }

  private static GuestStatus only(Answer answer) {
    return ((Described) answer)
        .guests().stream()
            .findFirst()
            .orElseThrow(() -> new VmException(Reason.NOT_FOUND, "the guest was removed"));
  }

  private CompletionStage<Answer> call(Order order) {
    Duration limit = host.settings().callTimeout();
    String who = order.kind() == Kind.LOGS ? "the primary's node" : "the arbiter";
    Supplier<String> late =
        () -> "%s has not answered in %s s; is a majority up?".formatted(who, limit.toSeconds());
    return call(order, limit, answer -> true, late);
  }

  private CompletionStage<Answer> call(
      Order order, Duration limit, Predicate<Answer> isFinal, Supplier<String> late) {
    CompletableFuture<Answer> answer = opened();
    client.tell(new Client.Call(order, limit, isFinal, late, answer));
    return offActor(answer);
  }

  private <T> CompletableFuture<T> opened() {
    CompletableFuture<T> call = new CompletableFuture<>();
    Object key = new Object();
    open.put(key, call);
    var unused = call.whenComplete((result, failure) -> open.remove(key));
    if (isClosed) {
      failAsClosed(call);
    }
    return call;
  }

  /** A user's callback may block. */
  private <T> CompletionStage<T> offActor(CompletableFuture<T> call) {
    return call.whenCompleteAsync((result, failure) -> {}, host.executor());
  }
}
