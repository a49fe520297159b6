package dev.troupe.shards;

import static dev.troupe.shards.Application.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application's cluster grows, and keeps its store. */
@Timeout(400)
@Tag("slow")
class GrowthTest {
  @TempDir Path folder;

  private static void assertSeat(Application shop, char member, String holder) {
    String found = shop.redis(member, it -> it.get("seat"));
    assertThat(found).as("the seat at " + member).isEqualTo(holder);
  }

  @Test
  void membersWithMoreSeedsServeTheStoreThatExistsAndTakeItOver() {
    try (Application shop = new Application(folder)) {
      shop.start('A', "A");
      shop.redis('A', it -> it.set("seat", "ada"));
      shop.start('B', "ABC");
      shop.start('C', "ABC");
      assertSeat(shop, 'B', "ada");
      assertSeat(shop, 'C', "ada");
      shop.redis('C', it -> it.set("seat", "bob"));
      assertSeat(shop, 'A', "bob");

      assertThat(shop.voters('B').remove(shop.name('A'), LIMIT))
          .failsWithin(LIMIT)
          .withThrowableThat()
          .withMessageContaining("cannot be without voters");
      assertThat(shop.voters('B').current()).containsOnlyKeys(shop.name('A'));
      assertThat(shop.voters('B').retire("mistyped", LIMIT))
          .failsWithin(LIMIT)
          .withThrowableThat()
          .withMessageContaining("none of the members");
      await(shop.voters('A').add(shop.name('B'), LIMIT));
      await(shop.voters('C').add(shop.name('C'), LIMIT));
      shop.stop('A');
      assertSeat(shop, 'C', "bob");
    }
  }

  private static void await(CompletionStage<?> stage) {
    stage.toCompletableFuture().join();
  }

  @Test
  @Tag("soak")
  void aRunningApplicationAdoptsTheStoreByARollingRestartAndGrowsToThreeVoters() {
    try (Application shop = new Application(folder)) {
      "ABC".chars().forEach(member -> shop.startPlain((char) member, "A"));
      String first = "troupe.cluster.voters.first = \"127.0.0.1:" + shop.port('A') + "\"";
      String learns = "troupe.replicated.joins = on";
      shop.start('A', "BC", first);
      shop.redis('A', it -> it.set("seat", "ada"));
      shop.start('B', "AC", first, learns);
      shop.start('C', "AB"); // its seeds are not the voters
      assertSeat(shop, 'C', "ada");
      await(StoreNode.get(shop.system('A')).join(List.of("kv2")));
      shop.redis('B', it -> it.mset("a", "1", "b", "2"));

      await(shop.voters('C').add(shop.name('B'), LIMIT));
      shop.start('C', "AB", learns);
      await(shop.voters('C').add(shop.name('C'), LIMIT));
      assertThat(shop.voters('C').current())
          .containsOnlyKeys("first", shop.name('B'), shop.name('C'));

      shop.stop('A');
      shop.start('D', "BD");
      await(shop.voters('D').replace("first", shop.name('D'), LIMIT));
      shop.start('C', "BD"); // its folder knows of its vote
      shop.stop('B');
      List<String> all = shop.redis('D', it -> it.mget("seat", "a", "b"));
      assertThat(all).containsExactly("ada", "1", "2");
    }
  }

  @Test
  void emptyFoldersWaitForAllSeedsAndAnOldFolderEndsItsMember() throws IOException {
    try (Application shop = new Application(folder)) {
      "ABC".chars().forEach(member -> shop.start((char) member, "ABC"));
      shop.redis('B', it -> it.set("seat", "ada"));
      assertSeat(shop, 'C', "ada");
      "ABC".chars().forEach(member -> shop.stop((char) member));
      for (char member : List.of('A', 'B', 'C')) {
        Files.move(folder.resolve(shop.name(member)), folder.resolve("old-" + member));
      }

      shop.start('A', "ABC");
      shop.start('B', "ABC");
      Await.asserted(
          LIMIT,
          () ->
              assertThat(Raft.get(shop.system('B')).status(LIMIT).toCompletableFuture().join())
                  .anyMatch(
                      it ->
                          it.obstacle().orElse("").contains("[" + shop.name('C') + "] have not")));
      shop.start('C', "ABC");
      shop.redis('B', it -> it.set("seat", "bob"));

      shop.stop('C');
      Files.move(folder.resolve(shop.name('C')), folder.resolve("new-C"));
      Files.move(folder.resolve("old-C"), folder.resolve(shop.name('C')));
      shop.startIdle('C', "ABC");
      ClusterVersion version = ClusterVersion.get(shop.system('C'));
      StoreNode.get(shop.system('C'));
      assertThat(shop.system('C').getWhenTerminated()).succeedsWithin(LIMIT);
      assertThat(version.whyEnded().orElseThrow()).contains("different foundings");
      assertSeat(shop, 'A', "bob");
    }
  }

  private static String named(Application shop, String key, String members) {
    return members
        .chars()
        .mapToObj(it -> "%s.%c = \"127.0.0.1:%s\"\n".formatted(key, it, shop.port((char) it)))
        .collect(Collectors.joining());
  }

  @Test
  @Tag("soak")
  void aMajorityOfNamedVotersMayBeToldToFoundTheStoreWithoutACluster() {
    try (Application shop = new Application(folder)) {
      for (char member : List.of('B', 'C')) {
        shop.startIdle(
            member,
            "ABC",
            named(shop, "troupe.cluster.voters", "ABC"),
            "troupe.raft.membership.founding-wait = 3 s");
        StoreNode.get(shop.system(member));
      }
      shop.redis('B', it -> it.set("seat", "ada"));
      assertSeat(shop, 'C', "ada");
    }
  }

  @Test
  void aMemberTellsOfItsStoreBeforeItHasStartedIt() {
    try (Application shop = new Application(folder)) {
      shop.start('A', "A");
      shop.redis('A', it -> it.set("seat", "ada"));
      shop.startIdle('A', "A");
      shop.start('B', "ABC");
      Await.asserted(
          LIMIT, () -> assertThat(shop.voters('B').current()).containsOnlyKeys(shop.name('A')));
      assertSeat(shop, 'A', "ada");
      assertSeat(shop, 'B', "ada");
    }
  }

  @Test
  @Tag("soak")
  void aReplicatedJournalWithOtherMembersFollowsTheGroupThatExists() {
    try (Application shop = new Application(folder)) {
      String journal = "include \"troupe-replicated\"";
      shop.startIdle('A', "A", journal, named(shop, "troupe.replicated.members", "A"));
      shop.startIdle('B', "A", journal, named(shop, "troupe.replicated.members", "B"));
      Await.asserted(
          LIMIT,
          () ->
              assertThat(
                      Raft.get(shop.system('B'))
                          .status(LIMIT)
                          .toCompletableFuture()
                          .join()
                          .get(0)
                          .leader())
                  .contains("A"));
    }
  }

  @Test
  @Tag("soak")
  void plainRaftFoundsNoGroupBesideAMemberThatRuns() {
    try (Application shop = new Application(folder)) {
      SortedMap<String, String> all = new TreeMap<>();
      for (char member : List.of('A', 'B', 'C')) {
        shop.startIdle(member, "A", "troupe.raft.membership.founding-wait = 0");
        all.put("" + member, shop.system(member).address().toString());
      }
      Raft.get(shop.system('A'))
          .start(new GroupSpec("g", "A", all.headMap("B"), KvStateMachine::new));
      for (char member : List.of('B', 'C')) {
        Raft.get(shop.system(member))
            .start(new GroupSpec("g", "" + member, all, KvStateMachine::new));
      }
      TestProbe.create(shop.system('B')).expectNoMessage(Duration.ofSeconds(10));
      assertThat(
              Raft.get(shop.system('B')).status(LIMIT).toCompletableFuture().join().get(0).term())
          .isZero();
      assertThat(Raft.get(shop.system('A')).addMember("g", "B", all.get("B"), LIMIT))
          .succeedsWithin(LIMIT)
          .isInstanceOf(GroupAdmin.Done.class);
    }
  }
}
