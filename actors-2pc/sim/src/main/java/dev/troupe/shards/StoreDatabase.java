package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.bytes;
import static dev.troupe.shards.StoreWorld.command;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.CallOutcomes;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvWatch;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.StoreWorld.Ask;
import dev.troupe.shards.StoreWorld.CallFailed;
import dev.troupe.shards.protocol.ShardMessage.OfTransfer;
import dev.troupe.shards.protocol.ShardMessage.ReadRows;
import dev.troupe.testkit.judge.BankJudge.Transfer;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.tx.sim.Database;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The load as commands of the store, while an operator moves the shards that it uses. */
@InternalApi
public final class StoreDatabase implements Database {
  private static final int USED_SHARDS = 4;
  private static final Map<String, String> KEYS =
      Stream.concat(ACCOUNTS.stream(), LISTS.stream())
          .collect(
              Collectors.toMap(name -> name, name -> StoreWorld.key(name.charAt(1) - '0', name)));
  private static final String STEPS =
      """
      local replies = {}
      for i = 1, #KEYS do
        local key, element = ARGV[2 * i - 1], ARGV[2 * i]
        replies[i] = element ~= '' and redis.call('append', key, element) or redis.call('get', key)
      end
      return replies
      """;

  private final StoreWorld world;
  private final Sim sim;
  private final Optional<SpreadOperator> spreading;
  private boolean joined;
  private boolean quiet;
  private int sessions;

  /** If it {@code spreads}, the store has further nodes, and its groups move among all. */
  public StoreDatabase(long seed, String replay, boolean spreads) {
    world = new StoreWorld(seed, replay, spreads ? SpreadOperator.FURTHER_NODES : List.of(), "");
    spreading = spreads ? Optional.of(new SpreadOperator(world)) : Optional.empty();
    sim = world.sim;
    world.onAsked = this::perhapsLate;
  }

  /** A write of unknown outcome may be executed at any later time; a read may just be slow. */
  private void perhapsLate(StoreWorld.Asked asked) {
    boolean reads = asked.request() instanceof ReadRows;
    boolean idle =
        asked.request() instanceof OfTransfer step && step.transfer().shard() >= USED_SHARDS;
    if (quiet || idle || sim.random().nextInt(reads ? 4 : 25) > 0) {
      asked.send();
      return;
    }
    Call late =
        reads
            ? asked.call()
            : new Ask(asked.call().kind(), asked.call().payload(), 0, 0, new Object());
    SimNode node = sim.node(asked.node());
    int incarnation = node.lives();
    sim.schedule(
        Duration.ofMillis(sim.random().nextInt(reads ? 100 : 1_000)),
        () -> {
          if (node.isUp() && node.lives() == incarnation) {
            node.tell((Runnable) () -> asked.client().submit(late));
          }
        });
    if (!reads) {
      CallOutcomes.fail(asked.call(), CallFailure.UNKNOWN_OUTCOME);
    }
  }

  @Override
  public World world() {
    return world;
  }

  @Override
  public int callsAtOnce() {
    return sim.random().nextInt(12) == 0 ? 6 : 1;
  }

  @Override
  public void operate() {
    spreading.ifPresent(SpreadOperator::step);
    int choice = sim.random().nextInt(40);
    int shard = sim.random().nextInt(USED_SHARDS);
    String group = Shards.group(sim.random().nextInt(1, 4));
    CompletionStage<ShardConfiguration> change =
        world.admin(
            sim.anyNode().name(),
            admin -> {
              if (!joined || choice < 3) {
                return admin
                    .join(List.of("kv", "kv2", "kv3"), StoreWorld.NODES)
                    .thenCompose(all -> admin.move(1, "kv2"))
                    .thenCompose(one -> admin.move(2, "kv3"));
              }
              return choice == 3 ? admin.leave(List.of(group)) : admin.move(shard, group);
            });
    change.thenRun(() -> joined = true);
  }

  @Override
  public CompletionStage<Boolean> transfer(String node, Transfer transfer) {
    String[] keys = {KEYS.get(transfer.from()), KEYS.get(transfer.to())};
    return world
        .call(node, command(KvOp.WATCH, keys))
        .thenCompose(
            versions ->
                world
                    .call(node, command(KvOp.MGET, keys))
                    .thenCompose(
                        values ->
                            move(
                                node,
                                keys,
                                versions,
                                StoreWorld.texts(values),
                                transfer.amount())));
  }

  private CompletionStage<Boolean> move(
      String node, String[] keys, byte[] versions, List<String> values, long amount) {
    long left = Database.balance(values.get(0)) - amount;
    if (left < 0) {
      return CompletableFuture.completedFuture(false);
    }
    byte[][] arguments = {
      bytes(keys[0]), KvWatch.version(versions, 2, 0),
      bytes(keys[1]), KvWatch.version(versions, 2, 1),
      set(keys[0], left), set(keys[1], Database.balance(values.get(1)) + amount)
    };
    return world
        .call(node, KvCommand.encode(KvOp.EXEC, 0, 0, 2, arguments))
        .thenApply(reply -> !Arrays.equals(reply, Resp.NULL));
  }

  private static byte[] set(String key, long balance) {
    return balance == OPENING
        ? command(KvOp.DEL, key)
        : command(KvOp.SET, key, Long.toString(balance));
  }

  @Override
  public CompletionStage<List<String>> accounts(String node) {
    return world
        .call(node, command(KvOp.MGET, ACCOUNTS.stream().map(KEYS::get).toArray(String[]::new)))
        .thenApply(StoreWorld::texts);
  }

  @Override
  public CompletionStage<List<String>> run(String node, List<Step> steps) {
    boolean writes = steps.stream().anyMatch(Append.class::isInstance);
    byte[] exec =
        sim.random().nextInt(3) == 0
            ? scriptOf(steps)
            : KvCommand.encode(
                writes ? KvOp.EXEC : KvOp.EXEC_QUERIES,
                steps.stream().map(StoreDatabase::commandOf).toArray(byte[][]::new));
    return (writes && sim.random().nextInt(4) == 0 ? twice(node, exec) : world.call(node, exec))
        .thenApply(
            reply ->
                StoreWorld.texts(reply).stream().filter(text -> !text.startsWith(":")).toList());
  }

  /** It declares none of the lists, but another key with the hash tag of each. */
  private static byte[] scriptOf(List<Step> steps) {
    Stream<String> declared = steps.stream().map(step -> KEYS.get(step.key()) + "-declared");
    Stream<String> arguments =
        steps.stream()
            .flatMap(
                step ->
                    Stream.of(
                        KEYS.get(step.key()),
                        step instanceof Append append ? append.element() + " " : ""));
    return StoreWorld.script(
        Revision.REACHES_SLOTS.flag(),
        STEPS,
        steps.size(),
        Stream.concat(declared, arguments).toArray(String[]::new));
  }

  private static byte[] commandOf(Step step) {
    String key = KEYS.get(step.key());
    return step instanceof Append append
        ? command(KvOp.APPEND, key, append.element() + " ")
        : command(KvOp.GET, key);
  }

  /** As a client whose connection breaks: the same number again, at any node. */
  private CompletionStage<byte[]> twice(String node, byte[] command) {
    String session = StoreWorld.key(sessions % USED_SHARDS, "s" + sessions);
    sessions++;
    return world
        .numbered(node, session, false, 1, command)
        .handle((reply, failure) -> sim.anyNode().name())
        .thenCompose(other -> world.numbered(other, session, true, 1, command))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure.getCause() instanceof CallFailed
                        ? new CallFailed(CallFailure.UNKNOWN_OUTCOME)
                        : failure));
  }

  @Override
  public Optional<Boolean> mayHaveHappened(Throwable failure) {
    return failure instanceof CallFailed failed && failed.why != CallFailure.QUERY_FAILED
        ? Optional.of(!failed.why.certainlyNotExecuted())
        : Optional.empty();
  }

  @Override
  public void settle() {
    quiet = true;
    spreading.ifPresent(SpreadOperator::settle);
    for (String group : world.awaitTransfers().allGroups()) {
      world.until(
          "nothing stays in doubt at " + group,
          () -> world.admin("n1", admin -> admin.inDoubt(group)),
          List::isEmpty);
    }
    byte[] exists = command(KvOp.EXISTS, KEYS.values().stream().sorted().toArray(String[]::new));
    world.until(
        "each key is in one group",
        () ->
            world
                .call("n3", command(KvOp.DBSIZE))
                .thenCombine(world.call("n3", exists), Arrays::equals),
        same -> same);
  }
}
