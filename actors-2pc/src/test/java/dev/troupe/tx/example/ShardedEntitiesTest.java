package dev.troupe.tx.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.tx.Entities;
import dev.troupe.tx.EntityTimer;
import dev.troupe.tx.Feed;
import dev.troupe.tx.FeedEntry;
import dev.troupe.tx.FeedOffsetException;
import dev.troupe.tx.Page;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Accounts in real Cluster Sharding, with a serializer of the application's own. */
@Tag("slow")
@Timeout(240)
@Tag("cluster")
public class ShardedEntitiesTest {
  private static final int MOST_ACTIVE = 100;

  /** The nodes know the voters from troupe.cluster alone, as those of an application do. */
  @RegisterExtension
  static final TroupeCluster CLUSTER =
      TroupeCluster.ofVoters(3)
          .workers(1)
          .config(
              """
              pekko.actor.serializers.money = "dev.troupe.tx.example.ShardedEntitiesTest$MoneySerializer"
              pekko.actor.serialization-bindings { "dev.troupe.tx.example.ShardedEntitiesTest$Money" = money }
              pekko.cluster.sharding { number-of-shards = 8, retry-interval = 200ms, coordinator-failure-backoff = 1s }
              troupe.tx.time-limit = 90s
              troupe.tx.sharding.passivation.troupe-tx.active-entity-limit = %s
              """
                  .formatted(MOST_ACTIVE))
          .configOfNode(node -> "troupe.replicated { members = null, members = {} }")
          .with(ShardedEntitiesTest::accounts)
          .with(ShardedEntitiesTest::endOfLife);

  record Money(long cents) {
    Money plus(Money more) {
      if (cents + more.cents < 0) {
        throw new IllegalStateException("only " + cents + " cents are left");
      }
      return new Money(cents + more.cents);
    }
  }

  /** Any serializer that the application binds will do. */
  public static final class MoneySerializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public String manifest(Object money) {
      return "cents";
    }

    @Override
    public byte[] toBinary(Object money) {
      return Long.toString(((Money) money).cents()).getBytes(UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
      assertThat(manifest).isEqualTo("cents");
      return new Money(Long.parseLong(new String(bytes, UTF_8)));
    }
  }

  private static Entities<Money, Money> accounts(ActorSystem<?> system) {
    return ShardedEntities.init(system, "account", id -> new Money(100), Money::plus);
  }

  private final Entities<Money, Money> accounts = CLUSTER.on("w1", ShardedEntitiesTest::accounts);
  private final Transactions transactions = CLUSTER.on("w1", TxNode::get).transactions();

  private CompletionStage<Money> transfer(Transaction tx, String from, String to, long cents) {
    return accounts
        .change(tx, from, new Money(-cents))
        .thenCompose(left -> accounts.change(tx, to, new Money(cents)));
  }

  private long balance(String id) {
    Money money = await(tx -> accounts.read(tx, id));
    return money.cents();
  }

  @Test
  void anyStringIsAnIdAndARefusalChangesNothing() {
    String longId = "x".repeat(5_000);
    List<String> ids =
        List.of("", " a/b|c%$ ", "\0", "\ud83d", "\ud83e", "座席", longId, longId + "y");
    ids.forEach(id -> await(tx -> transfer(tx, "payer", id, ids.indexOf(id) + 1)));
    assertThat(ids).allSatisfy(id -> assertThat(balance(id)).isEqualTo(101 + ids.indexOf(id)));

    assertThatThrownBy(() -> await(tx -> transfer(tx, "", "payer", -65)))
        .hasMessageContaining("account/payer refuses")
        .hasMessageContaining("only 64 cents are left");
    assertThat(balance("")).isEqualTo(101);
  }

  @Test
  void aTypeHasOneRule() {
    ActorSystem<?> system = CLUSTER.system("w1");
    assertThat(accounts(system)).isSameAs(accounts);
    assertThat(withFee(system, 1_000)).isSameAs(withFee(system, 1_000));
    assertThatThrownBy(() -> withFee(system, 2_000))
        .hasMessageContaining("'fee' run with another rule");
    assertThatThrownBy(
            () ->
                ShardedEntities.init(
                    system, "account", id -> new Money(100), (Money it, Money any) -> it))
        .hasMessageContaining("'account' run with another rule");
  }

  private static Entities<Long, Long> withFee(ActorSystem<?> system, long fee) {
    return ShardedEntities.init(system, "fee", id -> 0L, (sum, more) -> sum + more - fee);
  }

  @Test
  void everyTransferIsWholeThroughACrashAndALeaveOfTheCoordinatorsNode() {
    List<String> ids = IntStream.range(0, 12).mapToObj(i -> "ring-" + i).toList();
    for (boolean crash : List.of(true, false)) {
      List<CompletableFuture<Money>> transfers = new ArrayList<>();
      for (int i = 0; i < 3 * ids.size(); i++) {
        String from = ids.get(i % ids.size());
        String to = ids.get((i + 1) % ids.size());
        transfers.add(transactions.run(tx -> transfer(tx, from, to, 7)).toCompletableFuture());
      }
      transfers.get(0).join();
      String node = CLUSTER.mastersNode();
      if (!crash) {
        CLUSTER.stop(node);
      }
      CLUSTER.restart(node);
      transfers.forEach(CompletableFuture::join);
      assertThat(ids).allSatisfy(id -> assertThat(balance(id)).isEqualTo(100));
    }
  }

  @Test
  void theRunningEntitiesDoNotGrowWithTheIds() {
    int ids = Integer.getInteger("entities", 7 * MOST_ACTIVE);
    for (int first = 0; first < ids; first += 20) {
      List<String> some = IntStream.range(first, first + 20).mapToObj(i -> "many-" + i).toList();
      await(
          tx -> {
            some.forEach(id -> accounts.change(tx, id, new Money(1)));
            return CompletableFuture.completedFuture(some);
          });
    }
    // The last ones may still be stopping.
    assertThat(CLUSTER.names().stream().mapToInt(ShardedEntitiesTest::runningOn).sum())
        .isBetween(1, 5 * MOST_ACTIVE);
    assertThat(balance("many-0")).isEqualTo(101);
  }

  private static int runningOn(String node) {
    ActorSystem<?> system = CLUSTER.system(node);
    EntityTypeKey<SiteCommand> type = EntityTypeKey.create(SiteCommand.class, "tx-account");
    CompletionStage<CurrentShardRegionState> state =
        AskPattern.ask(
            ClusterSharding.get(system).shardState(),
            (ActorRef<CurrentShardRegionState> replyTo) -> new GetShardRegionState(type, replyTo),
            Duration.ofMinutes(1),
            system.scheduler());
    return state.toCompletableFuture().join().getShards().stream()
        .mapToInt(shard -> shard.getEntityIds().size())
        .sum();
  }

  @Test
  void theFeedAndTheIdsFollowAnEntitysWholeLifeThroughACrash() {
    List<String> ids = List.of("", "a|%", "\ud83d", "x".repeat(5_000), "b");
    Entities<Long, Long> lives = CLUSTER.on("w1", ShardedEntitiesTest::lives);
    EntityTimer end = CLUSTER.on("w1", ShardedEntitiesTest::endOfLife);
    ids.forEach(id -> await(tx -> lives.change(tx, id, 1L)));
    assertThat((long) await(tx -> lives.read(tx, "only read"))).isZero();
    assertThat(idsOf(lives)).containsExactlyInAnyOrderElementsOf(ids);
    Offset made =
        lives
            .feed()
            .changes(Offset.noOffset())
            .take(ids.size())
            .runWith(Sink.last(), CLUSTER.system("w1"))
            .toCompletableFuture()
            .join()
            .offset();

    TxId last =
        await(
            tx ->
                lives
                    .change(tx, "b", 2L)
                    .thenCompose(state -> end.set(tx, "b", Duration.ofSeconds(1)))
                    .thenApply(set -> tx.id()));
    CLUSTER.restart(CLUSTER.mastersNode());
    List<FeedEntry<Long>> later =
        lives
            .feed()
            .changes(made)
            .take(2)
            .runWith(Sink.seq(), CLUSTER.system("w1"))
            .toCompletableFuture()
            .join();

    assertThat(later)
        .extracting(FeedEntry::id, FeedEntry::state)
        .containsExactly(tuple("b", Optional.of(3L)), tuple("b", Optional.empty()));
    assertThat(later.get(0).transaction()).isEqualTo(last);
    assertThat(idsOf(lives)).containsExactlyInAnyOrderElementsOf(ids.subList(0, 4));
    assertThatThrownBy(() -> entries(lives.feed(), Offset.sequence(99)))
        .hasRootCauseInstanceOf(FeedOffsetException.class);
  }

  private static Entities<Long, Long> lives(ActorSystem<?> system) {
    return ShardedEntities.init(system, "life", id -> 0L, Long::sum);
  }

  private static EntityTimer endOfLife(ActorSystem<?> system) {
    return lives(system).timer("end", lives(system)::delete);
  }

  private static List<FeedEntry<Long>> entries(Feed<Long> feed, Offset after) {
    return feed.currentChanges(after)
        .runWith(Sink.seq(), CLUSTER.system("w1"))
        .toCompletableFuture()
        .join();
  }

  private static List<String> idsOf(Entities<?, ?> entities) {
    List<String> all = new ArrayList<>();
    Optional<String> from = Optional.of("");
    while (from.isPresent()) {
      Page<List<String>> page = entities.ids(from.get(), 2).toCompletableFuture().join();
      all.addAll(page.items());
      from = page.next();
    }
    return all;
  }

  @Test
  void noOtherClassNeedsClusterSharding() throws IOException {
    List<String> users = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/troupe/tx"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).contains("org.apache.pekko.cluster.sharding")) {
          users.add(file.getFileName().toString());
        }
      }
    }
    assertThat(users).containsExactly("ShardRegions.java");
  }

  private <T> T await(Function<Transaction, CompletionStage<T>> body) {
    return transactions.run(body).toCompletableFuture().join();
  }
}
