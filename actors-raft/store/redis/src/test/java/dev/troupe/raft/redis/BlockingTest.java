package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockingTest {
  private final Redis redis = Redis.start();
  private final RawClient producer = redis.connect();
  private final RawClient worker = redis.connect();

  @AfterEach
  void stop() {
    producer.close();
    worker.close();
    redis.close();
  }

  private void awaitBlocked(int clients) {
    Await.until(() -> producer.ask("INFO clients").contains("blocked_clients:" + clients));
  }

  private static boolean isPop(Call call) {
    return KvCommand.op(call.payload()) == KvOp.COLLECTION_WRITE;
  }

  @Test
  void earlierRepliesLeaveBeforeTheWaitAndLaterCommandsFollowIt() {
    assertThat(worker.commands("INCR n", "BRPOP a b 0", "INCR n").reply()).isEqualTo(":1");
    awaitBlocked(1);
    assertThat(producer.ask("GET n")).isEqualTo("1");
    producer.ask("RPUSH b job");
    assertThat(worker.replies(2)).containsExactly("[b, job]", ":2");
  }

  @Test
  void theOldestWaiterIsServedFirst() {
    try (RawClient second = redis.connect()) {
      worker.commands("BZPOPMIN z 0");
      awaitBlocked(1);
      second.commands("BZPOPMIN z 0");
      awaitBlocked(2);
      producer.ask("ZADD z 1 a");
      assertThat(worker.reply()).isEqualTo("[z, a, 1]");
      producer.ask("ZADD z 2 b");
      assertThat(second.reply()).isEqualTo("[z, b, 2]");
    }
  }

  @Test
  void aWaitInVainWritesNothing() {
    redis.group.record();
    assertThat(
            worker
                .commands("BLPOP l 0.05", "BLMOVE l m LEFT LEFT 0.05", "XREAD BLOCK 50 STREAMS x $")
                .replies(3))
        .containsOnly("nil array");
    assertThat(redis.group.kinds()).containsOnly(Call.Kind.READ);
  }

  @Test
  void wrongWordsAndTypesAreErrorsAtOnce() {
    producer.ask("SET s v");
    assertThat(
            worker.commands("BLPOP s 0", "BLPOP l -1", "XREAD BLOCK 0 STREAMS x nope").replies(3))
        .allMatch(reply -> reply.startsWith("-"));
  }

  @Test
  void aStreamsReaderGetsOnlyWhatComesAfterIt() {
    producer.ask("XADD x 1 f old");
    redis.group.record();
    worker.commands("XREAD BLOCK 0 STREAMS x $");
    Await.until(() -> redis.group.kinds().size() > 1);
    producer.ask("XADD x 2 f new");
    assertThat(worker.reply()).isEqualTo("[[x, [[2-0, [f, new]]]]]");
  }

  @Test
  void aVanishedWorkerTakesNothing() {
    worker.commands("BLPOP l 0");
    awaitBlocked(1);
    worker.close();
    awaitBlocked(0);
    assertThat(producer.commands("RPUSH l job", "BLPOP l 1").replies(2))
        .containsExactly(":1", "[l, job]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RPUSH k a b c d | BLMPOP 0 1 k LEFT COUNT 2 | LRANGE k 0 -1 | [c, d]",
        "RPUSH k a b c | BRPOP k 0 | LRANGE k 0 -1 | [a, b]",
        "ZADD k 1 a 2.5 b 3 c | BZPOPMIN k 0 | ZRANGE k 0 -1 WITHSCORES | [b, 2.5, c, 3]"
      })
  void elementsThatWereTakenForAVanishedWorkerGoBackToTheirPlace(
      String fill, String pop, String read, String left) throws IOException {
    producer.ask(fill);
    worker.ask(pop); // so that its next pop is proposed without a read
    vanishDuring(pop);
    Await.until(() -> producer.ask(read).equals(left));
  }

  private void vanishDuring(String pop) throws IOException {
    redis.group.pause();
    worker.commands(pop);
    awaitBlocked(1);
    worker.socket().shutdownOutput();
    producer.ask("PING"); // the loop has seen the end of the input by the next reply
    producer.ask("PING");
    redis.group.resume();
    assertThat(worker.replyOrEnd()).isEqualTo("closed");
  }

  @Test
  void moreThanALogEntryGoesBackInSeveralPushes() throws IOException {
    producer.ask("RPUSH k first");
    Stream.of("a", "b", "c").forEach(item -> producer.ask("RPUSH k " + item.repeat(600_000)));
    worker.ask("BLPOP k 0");
    redis.group.fail(call -> call.payload().length > 1 << 20 ? CallFailure.TOO_LARGE : null);
    vanishDuring("BLMPOP 0 1 k LEFT COUNT 9");
    Await.until(() -> producer.ask("LLEN k").equals(":3"));
    assertThat(producer.commands("LPOP k", "LPOP k", "LPOP k").replies(3))
        .map(item -> item.charAt(0))
        .containsExactly('a', 'b', 'c');
  }

  @Test
  void aPopWithAnUnknownOutcomeIsNeverAnsweredWithNullOrRepeated() {
    producer.ask("RPUSH l a b");
    redis.group.fail(call -> isPop(call) ? CallFailure.UNKNOWN_OUTCOME : null);
    assertThat(worker.ask("BLPOP l 0.01")).startsWith("-UNKNOWN");
    assertThat(producer.ask("LLEN l")).isEqualTo(":1");
  }

  @Test
  void aWorkerWaitsThroughAnElection() {
    producer.ask("RPUSH l job");
    AtomicInteger refusals = new AtomicInteger();
    redis.group.fail(
        call ->
            (isPop(call) || refusals.get() == 0) && refusals.incrementAndGet() < 4
                ? CallFailure.NO_LEADER
                : null);
    assertThat(worker.ask("BLPOP l 0.01")).isEqualTo("[l, job]");
  }
}
