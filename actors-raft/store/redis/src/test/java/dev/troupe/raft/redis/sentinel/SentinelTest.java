package dev.troupe.raft.redis.sentinel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.redis.feed.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sentinel of n2, with ticks and answers that the test hands out. */
class SentinelTest implements Peers, Loop {
  private final Set<String> dead = new HashSet<>();
  private final List<Runnable> answers = new ArrayList<>();
  private final List<String> named = new ArrayList<>();
  private final List<String> closed = new ArrayList<>();
  private final Sentinel sentinel =
      new Sentinel(
          "m", Duration.ofSeconds(30), this, this, own -> closed.add(own ? "sentinel" : "redis"));
  private Optional<String> leader = Optional.of("n1");
  private Runnable timer;

  @Override
  public String self() {
    return "n2";
  }

  @Override
  public Set<String> voters() {
    return Set.of("n1", "n2", "n3");
  }

  @Override
  public Optional<String> leader() {
    return leader;
  }

  @Override
  public void ask(String name, boolean forClients, Consumer<Node> answer) {
    if (!dead.contains(name)) {
      answers.add(() -> answer.accept(new Node(name, name, 1, 2)));
    }
  }

  @Override
  public void execute(Runnable task) {
    task.run();
  }

  @Override
  public Runnable after(long millis, Runnable task) {
    timer = task;
    return () -> {};
  }

  private void pass(int millis) {
    for (int left = millis; left > 0; left -= 100) {
      timer.run();
      while (!answers.isEmpty()) {
        answers.remove(0).run();
      }
    }
  }

  private void askForMaster() {
    sentinel.view(
        view ->
            named.add(
                view.map(it -> new String(ReplyWalk.texts(it.masterAddress()).get(0), UTF_8))
                    .orElse("none")));
  }

  @BeforeEach
  void start() {
    sentinel.start();
    pass(100);
  }

  @Test
  void aQuestionAfterTheLeadersDeathWaitsForTheNextLeader() {
    askForMaster();
    dead.add("n1"); // its last answer is still on the way
    askForMaster();
    pass(1_000);
    assertThat(named).containsExactly("n1");
    leader = Optional.of("n3");
    pass(100);
    assertThat(named).containsExactly("n1", "n3");
    assertThat(closed).isEmpty();
  }

  @Test
  void aCutOffMasterSendsAllItsClientsAwayOnceAndComesBack() {
    sentinel.expectClients();
    leader = Optional.empty();
    askForMaster();
    pass(20_000);
    assertThat(named).containsExactly("none");
    assertThat(closed).as("while commands still wait").containsExactly("sentinel");
    pass(60_000);
    assertThat(closed).containsExactly("sentinel", "redis");
    assertThat(sentinel.isWithoutMaster()).isTrue();
    leader = Optional.of("n3");
    pass(100);
    assertThat(sentinel.isWithoutMaster()).isFalse();
  }

  @Test
  void aNodeThatNoSentinelHasNamedKeepsItsRedisClients() {
    leader = Optional.empty();
    pass(60_000);
    assertThat(closed).containsExactly("sentinel");
  }

  @Test
  void aDeadSentinelIsDownAndStillCounts() {
    dead.add("n3");
    pass(6_000);
    List<SentinelView> views = new ArrayList<>();
    sentinel.view(view -> views.add(view.orElseThrow()));
    pass(100);
    assertThat(ReplyWalk.elements(views.get(0).sentinels()))
        .map(it -> new String(it, UTF_8).contains("s_down"))
        .containsExactly(false, true);
    assertThat(views.get(0).info()).contains("sentinels=3");
    assertThat(views.get(0).checkQuorum()).asString(UTF_8).startsWith("+OK 2 usable");
  }
}
