package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.testing.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MessagesTest {
  private final Redis redis =
      Redis.start("troupe.kv.max-reply-bytes = 2 MiB", "troupe.redis.max-output-bytes = 2 MiB");
  private final RawClient publisher = redis.connect();
  private final RawClient listener = redis.connect();

  @AfterEach
  void stop() {
    publisher.close();
    listener.close();
    redis.close();
  }

  @Test
  void channelsAndPatternsGetWhatIsPublishedAfterTheirConfirmation() {
    publisher.ask("PUBLISH news early");
    assertThat(listener.commands("SUBSCRIBE news", "PSUBSCRIBE n*").replies(2))
        .containsExactly("[subscribe, news, :1]", "[psubscribe, n*, :2]");
    assertThat(
            publisher
                .commands("PUBLISH news one", "PUBSUB NUMSUB news", "PUBSUB NUMPAT")
                .replies(3))
        .containsExactly(":2", "[news, :1]", ":1");
    assertThat(listener.replies(2))
        .containsExactly("[message, news, one]", "[pmessage, n*, news, one]");
    assertThat(listener.ask("UNSUBSCRIBE")).isEqualTo("[unsubscribe, news, :1]");
    publisher.ask("PUBLISH news two");
    assertThat(listener.reply()).isEqualTo("[pmessage, n*, news, two]");
  }

  @Test
  void publishCountsTheSubscribersOfAllNodesAlsoInScriptsAndTransactions() {
    try (Redis other = redis.otherNode();
        RawClient far = other.connect()) {
      listener.ask("SUBSCRIBE news");
      far.commands("SUBSCRIBE news", "PSUBSCRIBE n*").replies(2);
      assertThat(
              publisher
                  .commands(
                      "PUBLISH news 1",
                      "EVAL return(redis.call('publish','news','2')) 0",
                      "MULTI",
                      "PUBLISH news 3",
                      "EXEC")
                  .replies(5))
          .containsExactly(":3", ":3", "+OK", "+QUEUED", "[:3]");
      assertThat(far.commands("UNSUBSCRIBE").replies(7)).endsWith("[unsubscribe, news, :1]");
      assertThat(publisher.ask("PUBLISH news 4")).isEqualTo(":2");
      assertThat(far.commands("RESET").replies(2)).endsWith("+RESET");
      assertThat(publisher.ask("PUBLISH news 5")).isEqualTo(":1");
      listener.close();
      Await.until(() -> far.ask("PUBLISH news 6").equals(":0"));
    }
  }

  @Test
  void aNodeThatTheStoreHasForgottenReportsAllItsSubscribersAgain() {
    listener.ask("SUBSCRIBE old");
    redis.group.advance(200_000);
    listener.ask("SUBSCRIBE new");
    Await.until(() -> publisher.ask("EVAL return(redis.call('publish','old','m')) 0").equals(":1"));
  }

  @Test
  void aPipelineHearsWhatItPublishesBetweenItsSubscribeAndUnsubscribe() {
    listener.ask("HELLO 3");
    assertThat(
            listener
                .commands(
                    "PUBLISH c before",
                    "SUBSCRIBE c",
                    "PUBLISH c between",
                    "UNSUBSCRIBE c",
                    "PUBLISH c after")
                .replies(6))
        .map(reply -> reply.replace(">", ""))
        .startsWith(":0", "[subscribe, c, :1]")
        .contains(":1", "[message, c, between]")
        .endsWith("[unsubscribe, c, :0]", ":0");
  }

  @Test
  void aPublishWaitsForTheSubscribeThatCameBeforeItOnAnotherConnection() {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    redis.group.fail(
        call -> {
          begun.complete(null);
          return FeedPage.isQuery(call.payload()) ? CallFailure.NO_LEADER : null;
        });
    listener.commands("SUBSCRIBE c");
    begun.join();
    publisher.commands("PUBLISH c m");
    try (RawClient third = redis.connect()) {
      Await.until(() -> third.ask("CLIENT LIST").contains("cmd=publish"));
    }
    redis.group.fail(call -> null);
    assertThat(publisher.reply()).isEqualTo(":1");
    assertThat(listener.replies(2)).containsExactly("[subscribe, c, :1]", "[message, c, m]");
  }

  @Test
  void pubsubCountsTheOtherNodesOrSaysThatItCannot() {
    listener.ask("SUBSCRIBE c");
    redis.server.countWith(
        question -> CompletableFuture.completedFuture(List.of(Map.of("c", 2L, "d", 1L))));
    assertThat(publisher.commands("PUBSUB NUMSUB c e", "PUBSUB CHANNELS").replies(2))
        .containsExactly("[c, :3, e, :0]", "[c, d]");
    redis.server.countWith(question -> CompletableFuture.failedFuture(new IllegalStateException()));
    assertThat(publisher.ask("PUBSUB NUMSUB c")).startsWith("-TRYAGAIN");
  }

  @Test
  void onlyWhatIsCommittedIsDelivered() {
    listener.ask("SUBSCRIBE c");
    publisher
        .commands(
            "WATCH k",
            "SET k 1",
            "MULTI",
            "PUBLISH c watched",
            "EXEC",
            "MULTI",
            "PUBLISH c queued",
            "EXEC",
            "EVAL return(redis.call('publish','c','scripted')) 0")
        .replies(9);
    assertThat(listener.replies(2))
        .containsExactly("[message, c, queued]", "[message, c, scripted]");
  }

  @Test
  void aConnectionTakesThousandsOfChannels() {
    listener.commands(
        "SUBSCRIBE"
            + IntStream.range(0, 3_000).mapToObj(i -> " c" + i).collect(Collectors.joining()));
    assertThat(listener.replies(3_000)).endsWith("[subscribe, c2999, :3000]");
  }

  @Test
  void aSubscriberThatDoesNotReadIsClosed() {
    listener.ask("SUBSCRIBE c");
    String large = "PUBLISH c " + "x".repeat(500_000);
    Await.until(() -> publisher.ask(large).equals(":0"));
    assertThat(listener.isClosed()).isTrue();
  }

  @Test
  void aSubscriberThatHasMissedMessagesIsClosed() {
    listener.ask("SUBSCRIBE c");
    redis.group.fail(call -> FeedPage.isQuery(call.payload()) ? CallFailure.NO_LEADER : null);
    publisher.ask("PUBLISH c heard");
    assertThat(listener.reply()).isEqualTo("[message, c, heard]");
    publisher.ask("PUBLISH c missed");
    redis.group.advance(31_000);
    redis.group.fail(call -> null);
    assertThat(listener.replyOrEnd()).isEqualTo("closed");
  }

  @Test
  void keysThatAreDeletedOrExpireAreToldOnceThatIsSwitchedOn() {
    listener.ask("PSUBSCRIBE __keyevent@2__:[de][ex][lp]*");
    publisher
        .commands(
            "SELECT 2",
            "SET quiet 1",
            "DEL quiet",
            "SET short 1 PX 5",
            "CONFIG SET notify-keyspace-events Egx",
            "HSET h f v",
            "HDEL h f")
        .replies(7);
    redis.group.advance(5);
    assertThat(listener.replies(2))
        .satisfiesExactly(
            first -> assertThat(first).endsWith(":del, h]"),
            second -> assertThat(second).endsWith(":expired, short]"));
    assertThat(publisher.ask("CONFIG GET notify-keyspace-events"))
        .isEqualTo("[notify-keyspace-events, gxE]");
    assertThat(publisher.ask("CONFIG SET notify-keyspace-events KEA")).endsWith("and not 'A'");
  }
}
