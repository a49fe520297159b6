package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.FakeOutcomes;
import dev.troupe.raft.GroupClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store that loads its data says so, as Redis does. */
class LoadingTest {

  private static final String LOADING = "-LOADING Redis is loading the dataset in memory: 3 of 9";

  private final Redis redis = Redis.start("troupe.redis.request-timeout = 60 s");
  private final AtomicLong nanos = new AtomicLong();
  private volatile Optional<String> progress = Optional.of("3 of 9");
  private RawClient client;

  @BeforeEach
  void start() {
    redis.group.pause();
    redis.front.gate = new LoadingGate(redis.group, () -> progress, nanos::get);
    client = redis.connect();
  }

  @AfterEach
  void close() {
    client.close();
    redis.close();
  }

  private void pass(int seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void commandsThatCameBeforeTheElectionAreRefusedTooAndNoneIsExecuted() {
    progress = Optional.empty();
    assertThat(client.commands("PING", "INCR n", "INFO").reply()).isEqualTo("+PONG");
    progress = Optional.of("3 of 9");
    pass(2);
    assertThat(client.reply()).isEqualTo(LOADING);
    assertThat(client.reply()).contains("\nloading:1\r");
    assertThat(client.commands("PING", "BLPOP list 0", "MULTI", "INCR n", "EXEC").replies(5))
        .containsExactly(LOADING, LOADING, "+OK", "+QUEUED", LOADING);

    redis.group.resume();
    assertThat(client.ask("INCR n")).isEqualTo(":1");
    assertThat(client.ask("INFO")).contains("\nloading:0\r");
  }

  @Test
  void aShortLoadOnlyDelaysAndAStoreThatAnswersIsNotLoading() {
    assertThat(client.commands("PING", "INCR n").reply()).isEqualTo("+PONG");
    redis.group.resume();
    assertThat(client.reply()).isEqualTo(":1");
    pass(100);
    assertThat(client.ask("INCR n")).isEqualTo(":2");
  }

  @Test
  void aRemovedNodeIsNotLoadingAndARefusedProbeHoldsNoCommand() {
    assertThat(refusing(CallFailure.REMOVED).state()).isEqualTo(LoadingGate.State.OPEN);
    assertThat(refusing(CallFailure.BUSY).state()).isEqualTo(LoadingGate.State.UNDECIDED);
    progress = Optional.empty();
    assertThat(refusing(CallFailure.BUSY).state()).isEqualTo(LoadingGate.State.OPEN);
  }

  private LoadingGate refusing(CallFailure why) {
    GroupClient store =
        new GroupClient() {
          @Override
          public String group() {
            return "kv";
          }

          @Override
          public void submit(List<? extends Call> calls) {
            calls.forEach(call -> FakeOutcomes.fail(call, why));
          }
        };
    return new LoadingGate(store, () -> progress, nanos::incrementAndGet);
  }

  @Test
  void aStoreWithoutALeaderIsNotLoading() {
    progress = Optional.empty();
    pass(6);
    assertThat(redis.front.gate.state()).isEqualTo(LoadingGate.State.OPEN);
  }
}
