package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.GetVote;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node's transactions side by side. FIRST is in kv, MIDDLE in kv2, and LAST in kv3. */
class ManyTransactionsTest extends StoreScene {
  private final List<Asked> seen = new ArrayList<>();

  @BeforeEach
  void threeGroups() {
    grow("kv2", "kv3");
  }

  private CompletableFuture<byte[]> set(String node, String value, String... keys) {
    return world.call(
        node,
        command(
            KvOp.MSET,
            Stream.of(keys).flatMap(key -> Stream.of(key, value)).toArray(String[]::new)));
  }

  private Asked holdDecisionOf(CompletableFuture<byte[]> call) {
    Asked decision = hold(Decide.class, () -> {});
    assertThat(call).isNotDone();
    return decision;
  }

  private void record() {
    world.onAsked =
        asked -> {
          seen.add(asked);
          asked.send();
        };
  }

  private <T> Stream<T> seen(Class<T> type) {
    return seen.stream().map(Asked::request).filter(type::isInstance).map(type::cast);
  }

  @Test
  void aGroupWithoutALeaderStallsNoOtherGroupsTransactions() {
    world.down.add("kv3");
    var stalled = set("n1", "a", FIRST + "1", LAST);
    var beside = set("n1", "b", FIRST + "2", MIDDLE);
    world.await(beside);
    pass(150);

    // It would keep the key of kv locked for as long as it waits for kv3.
    var later = set("n1", "c", FIRST + "3", LAST + "3");
    pass(50);
    world.await(set("n1", "d", FIRST + "3", MIDDLE));
    assertThat(List.of(stalled, later)).noneMatch(CompletableFuture::isDone);

    pass(1_000);
    assertThat(later).isCompletedExceptionally();
    world.down.clear();
    world.until("kv3 is used again", () -> set("n1", "e", FIRST + "1", LAST), any -> true);
  }

  /** Six groups have more combinations than a router has queues, so some jobs are mixed. */
  @Test
  void amongManyGroupsOneWithoutALeaderStallsNoOthersEither() {
    join("kv4", "kv5", "kv6");
    Map<String, Integer> shards = new TreeMap<>();
    List<Place> places = world.awaitTransfers().places();
    IntStream.range(0, Shards.COUNT).forEach(at -> shards.put(places.get(at).group(), at));
    world.down.add("kv2");

    List<CompletableFuture<byte[]>> others = new ArrayList<>();
    for (int combination = 63; combination > 0; combination--) {
      int bits = combination;
      List<String> groups =
          IntStream.rangeClosed(1, 6)
              .filter(number -> (bits >> (number - 1) & 1) != 0)
              .mapToObj(Shards::group)
              .toList();
      Stream<String> keys = groups.stream().map(one -> StoreWorld.key(shards.get(one), "" + bits));
      var written = set("n1", "a", keys.toArray(String[]::new));
      if (!groups.contains("kv2")) {
        others.add(written);
      }
    }
    others.forEach(world::await);
  }

  @Test
  void aKeyInDoubtStallsOnlyThoseThatWantIt() {
    holdDecisionOf(set("n2", "a", FIRST, LAST));
    world.down.add("kv3");
    var before = set("n1", "b", FIRST + "0", MIDDLE + "0");
    Asked decision = hold(Decide.class, () -> {}); // the next two gather behind it
    var stalled = set("n1", "c", FIRST, MIDDLE);
    var sharing = set("n1", "d", FIRST + "1", MIDDLE + "1");
    pass(5);
    record();
    release(decision);
    world.await(before);
    pass(150);
    assertThat(seen(Prepare.class)).hasSize(1);

    world.await(set("n1", "e", FIRST + "2", MIDDLE + "2"));
    assertThat(sharing).isNotDone();
    world.await(sharing);
    assertThat(stalled).isNotDone();
  }

  @Test
  void allParticipantsAreAskedAtOnce() {
    var written = set("n1", "new", FIRST, MIDDLE, LAST);
    Asked first = hold(Prepare.class, () -> {});
    pass(50);

    assertThat(first.group()).isEqualTo("kv");
    List<InDoubt> prepared = admin(it -> it.inDoubt("kv2"));
    assertThat(prepared).hasSize(1);
    release(first);
    world.await(written);
  }

  @Test
  void twoThatLockInOppositeOrdersNeedNoTimeLimit() {
    var one = set("n1", "one", FIRST, MIDDLE, LAST);
    Asked late = hold(Prepare.class, () -> {});
    pass(30);
    var other = set("n2", "other", FIRST, MIDDLE, LAST); // has kv, and waits at kv2
    pass(30);
    release(late);
    world.await(other);
    world.await(one);

    assertThat(world.counts().of("inquiries")).isZero();
    assertThat(
            StoreWorld.texts(
                world.await(world.call("n3", command(KvOp.MGET, FIRST, MIDDLE, LAST)))))
        .containsOnly("one");
  }

  @Test
  void oneThatWaitsForALockAsksOnceAndIsAnsweredByTheCommit() {
    Asked decision = holdDecisionOf(set("n2", "holder", FIRST, LAST));
    record();
    var waiting = set("n1", "waiter", FIRST, LAST);
    pass(100);
    assertThat(waiting).isNotDone();

    release(decision);
    pass(60);
    assertThat(waiting).isCompleted();
    assertThat(seen(GetVote.class)).hasSize(1);
    assertThat(call("n3", KvOp.GET, FIRST)).isEqualTo("waiter");
  }

  @Test
  void oneThatWaitsInVainIsBusy() {
    holdDecisionOf(set("n2", "holder", FIRST, LAST));
    world.down.add("kv3");
    var waiting = set("n1", "waiter", FIRST, MIDDLE);

    assertThatThrownBy(() -> world.await(waiting)).hasRootCauseMessage("BUSY");
  }

  @Test
  void clientsThatComeBackShareTheNextTransaction() {
    record();
    List<CompletableFuture<byte[]>> clients = new ArrayList<>();
    for (int client = 0; client < 8; client++) {
      String[] keys = {FIRST + client, LAST + client};
      CompletableFuture<byte[]> last = set("n1", "0", keys);
      for (int round = 1; round < 10; round++) {
        last = last.thenCompose(done -> set("n1", "1", keys));
      }
      clients.add(last);
      if (client == 0) {
        pass(1); // it begins alone
      }
    }
    clients.forEach(world::await);

    List<Integer> sizes =
        seen(Decide.class).map(decide -> decide.work().operations().size()).toList();
    assertThat(sizes).containsExactly(1, 8, 8, 8, 8, 8, 8, 8, 8, 8, 7);
  }
}
