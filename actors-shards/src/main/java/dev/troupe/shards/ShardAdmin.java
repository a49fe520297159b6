package dev.troupe.shards;

import dev.troupe.shards.controller.BalanceRules;
import dev.troupe.shards.controller.HostingRules;
import dev.troupe.shards.controller.ShardController;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Abort;
import dev.troupe.shards.protocol.ShardMessage.Configured;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Found;
import dev.troupe.shards.protocol.ShardMessage.GetConfiguration;
import dev.troupe.shards.protocol.ShardMessage.GetHosting;
import dev.troupe.shards.protocol.ShardMessage.GetPlacement;
import dev.troupe.shards.protocol.ShardMessage.Hosted;
import dev.troupe.shards.protocol.ShardMessage.Join;
import dev.troupe.shards.protocol.ShardMessage.Leave;
import dev.troupe.shards.protocol.ShardMessage.ListUnfinished;
import dev.troupe.shards.protocol.ShardMessage.Move;
import dev.troupe.shards.protocol.ShardMessage.Placed;
import dev.troupe.shards.protocol.ShardMessage.Probe;
import dev.troupe.shards.protocol.ShardMessage.Rebalance;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Retire;
import dev.troupe.shards.protocol.ShardMessage.Spread;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import dev.troupe.shards.protocol.ShardMessage.Unfinished;
import dev.troupe.shards.router.GroupCalls;
import dev.troupe.shards.router.Groups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * What an operator asks of the store, at any node. A change is answered when the controller has it;
 * {@link #placement} tells how far the shards have followed. Failures are {@link ShardException}s.
 */
public final class ShardAdmin {
  private final Groups groups;
  private final GroupCalls calls;

  ShardAdmin(ActorSystem<?> system, Groups groups) {
    this.groups = groups;
    this.calls = new GroupCalls(groups, system.executionContext());
  }

  /**
   * Adds groups, and balances. The first join makes the store sharded for good: every member of the
   * first group must run a {@link ShardedStore} by then.
   *
   * @param members found the groups that are new: all voters, with their addresses. In a spread
   *     store the controller chooses the nodes instead
   */
  public CompletionStage<ShardConfiguration> join(List<String> names, Map<String, String> members) {
    Optional<String> objection =
        members.isEmpty()
            ? Optional.of("a group needs members")
            : BalanceRules.objection(names, Shards.MOST_GROUPS).filter(any -> !groups.isSharded());
    if (objection.isPresent()) {
      return CompletableFuture.failedFuture(new ShardException(objection.get(), true));
    }
    Join join = new Join(names, new TreeMap<>(members));
    return names.stream().allMatch(Shards.FIRST_GROUP::equals)
        ? configure(join)
        : foundController(join.members()).thenCompose(started -> configure(join));
  }

  private CompletionStage<Void> foundController(Map<String, String> voters) {
    return groups.client(Shards.CONTROLLER) != null
        ? CompletableFuture.completedFuture(null)
        : ask(Shards.FIRST_GROUP, new Found(voters), Found.class)
            .thenAcceptAsync(
                first -> groups.start(Shards.CONTROLLER, first.members()), groups.starting);
  }

  /** Every node must run a {@code GroupHost} by then. */
  @InternalApi
  public CompletionStage<Hosting> spread(int copies, Map<String, String> voters) {
    Optional<String> objection = HostingRules.objection(copies);
    if (objection.isPresent()) {
      return CompletableFuture.failedFuture(new ShardException(objection.get(), true));
    }
    Spread spread = new Spread(copies, new TreeMap<>(voters));
    return foundController(spread.voters()).thenCompose(started -> host(spread));
  }

  /**
   * Moves the groups of a {@linkplain StoreNode#spread spread} store away from a node, which may be
   * dead. Ask again until the answer is empty; the node then holds no keys, unless it is a voter.
   *
   * @return the groups that still need the node
   */
  public CompletionStage<List<String>> retire(String node) {
    return ifSpread(new Retire(node, true)).thenApply(now -> now.groupsOn(node));
  }

  /** Lets a node that was retired hold groups again. */
  public CompletionStage<Void> keep(String node) {
    return ifSpread(new Retire(node, false)).thenRun(() -> {});
  }

  /** Where the groups live. */
  @InternalApi
  public CompletionStage<Hosting> hosting() {
    return askController(new GetHosting(), Hosted.class).thenApply(Hosted::hosting);
  }

  private CompletionStage<Hosting> ifSpread(ShardMessage request) {
    return hosting()
        .thenCompose(now -> now.spread() ? host(request) : CompletableFuture.completedFuture(now));
  }

  private CompletionStage<Hosting> host(ShardMessage request) {
    return ask(Shards.CONTROLLER, request, Hosted.class).thenApply(Hosted::hosting);
  }

  /** Takes all shards from groups, and balances. */
  public CompletionStage<ShardConfiguration> leave(List<String> names) {
    return configure(new Leave(names));
  }

  /** Gives one shard to a group, whatever the balance. */
  public CompletionStage<ShardConfiguration> move(int shard, String group) {
    return configure(new Move(shard, group));
  }

  public CompletionStage<ShardConfiguration> rebalance() {
    return configure(new Rebalance());
  }

  /** The configuration of a number; the latest for -1, or for one that is yet to come. */
  public CompletionStage<ShardConfiguration> query(int number) {
    return configure(new GetConfiguration(number));
  }

  public CompletionStage<Placement> placement() {
    return askController(new GetPlacement(), Placed.class).thenApply(Placed::placement);
  }

  /** What a group has not finished; transactions that are just under way, too. */
  public CompletionStage<List<InDoubt>> inDoubt(String group) {
    return groups.isSharded()
        ? ask(group, new ListUnfinished(false), Unfinished.class).thenApply(Unfinished::all)
        : CompletableFuture.completedFuture(List.of());
  }

  /**
   * Frees a transaction's locks without its coordinator. If that has committed, atomicity is lost.
   */
  public CompletionStage<Void> abort(InDoubt transaction) {
    return ask(transaction.group(), new Abort(transaction.id()), Done.class).thenRun(() -> {});
  }

  private CompletionStage<ShardConfiguration> configure(ShardMessage request) {
    return askController(request, Configured.class).thenApply(Configured::configuration);
  }

  /** A plain store has no controller; one with the first configuration answers in its place. */
  private <A> CompletionStage<A> askController(ShardMessage request, Class<A> type) {
    if (groups.isSharded()) {
      return ask(Shards.CONTROLLER, request, type);
    }
    return send(Shards.FIRST_GROUP, new Probe(0))
        .thenCompose(
            probed ->
                probed instanceof Rejected
                    ? CompletableFuture.completedFuture(
                        new ShardController(state -> {}).run(request))
                    : send(Shards.CONTROLLER, request))
        .thenApply(answer -> granted(Shards.FIRST_GROUP, answer, type));
  }

  private <A> CompletionStage<A> ask(String group, ShardMessage request, Class<A> type) {
    return send(group, request).thenApply(answer -> granted(group, answer, type));
  }

  private CompletionStage<ShardMessage> send(String group, ShardMessage request) {
    CompletableFuture<ShardMessage> answer = new CompletableFuture<>();
    calls.ask(group, request, answer::complete);
    return answer;
  }

  private static <A> A granted(String group, ShardMessage answer, Class<A> type) {
    if (answer instanceof Rejected rejected) {
      throw new ShardException(rejected.why(), true);
    } else if (answer instanceof Unanswered none) {
      throw new ShardException(
          "the group " + group + " does not answer (" + none.why() + ")", false);
    }
    return type.cast(answer);
  }
}
