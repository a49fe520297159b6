package dev.troupe.zookeeper.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.TcpRelay;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member, two clients of it, and an ActorSystem for the recipes of one test class. */
@Timeout(180)
abstract class RecipeStage {
  static final Duration LIMIT = TestEnsemble.LIMIT;

  /** For waits that must end by their limit. */
  static final Duration SHORT = Duration.ofMillis(200);

  static TestEnsemble ensemble;
  static ActorTestKit actors;
  static ZooKeeperClient client;
  static ZooKeeperClient other;

  private static final List<ZooKeeperClient> CLIENTS = new ArrayList<>();
  private static final List<TcpRelay> RELAYS = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    ensemble = new TestEnsemble(folder, 1, "");
    actors =
        ActorTestKit.create(
            ConfigFactory.parseString(
                "pekko.actor.testkit.typed { single-expect-default = 60s, default-timeout = 60s }"));
    client = connect();
    other = connect();
  }

  @AfterAll
  static void stop() {
    actors.shutdownTestKit();
    CLIENTS.stream().map(ZooKeeperClient::closeAsync).toList().forEach(RecipeStage::get);
    RELAYS.forEach(TcpRelay::close);
    CLIENTS.clear();
    RELAYS.clear();
    ensemble.close();
  }

  static ZooKeeperClient connect() {
    return connect(ensemble.port(0), LIMIT);
  }

  static ZooKeeperClient connect(int port, Duration sessionTimeout) {
    ZooKeeperClient opened =
        ZooKeeperClient.open(
            ClientSettings.of("127.0.0.1:" + port)
                .withSessionTimeout(sessionTimeout)
                .withRequestLimit(LIMIT));
    CLIENTS.add(opened);
    get(opened.whenConnected());
    return opened;
  }

  static TcpRelay relay() {
    TcpRelay relay = TcpRelay.to(ensemble.port(0));
    RELAYS.add(relay);
    return relay;
  }

  static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  static <T> TestProbe<T> probe() {
    return actors.createTestProbe();
  }

  /** In the order of their numbers, if they have any. */
  static List<String> children(String path) {
    List<String> names = get(Znodes.recover(other.getChildren(path), Code.NONODE, List.of()));
    List<String> line = Sequential.inOrder(names).stream().map(Sequential::name).toList();
    return line.isEmpty() ? names : line;
  }

  static void awaitChildren(String path, int count) {
    Await.until(() -> children(path).size() == count);
  }

  static String data(String path) {
    return Recipe.text(get(other.getData(path)).data());
  }

  /** How many connections the server would tell of a change of this znode. */
  static long watchers(String path) {
    return get(ensemble.member(0).report(ServerReport.Detail.PATHS, LIMIT)).clients().stream()
        .filter(one -> one.watchedPaths().contains(path))
        .count();
  }

  static long granted(TestProbe<Tenure> owner) {
    return owner.expectMessageClass(Tenure.Granted.class).token();
  }

  static void fails(TestProbe<? super Failure> asker, Failure.Reason reason) {
    assertThat(asker.receiveMessage())
        .isInstanceOfSatisfying(Failure.class, it -> assertThat(it.reason()).isEqualTo(reason));
  }

  /** The server's answers are lost from the moment at which the actor takes its n-th message. */
  static <C> Behavior<C> deafFrom(int message, TcpRelay relay, Behavior<C> recipe) {
    return before(message, relay::dropFromTarget, recipe);
  }

  /** Runs something before the actor takes its n-th message; the answer to a step is one. */
  static <C> Behavior<C> before(int message, Runnable action, Behavior<C> recipe) {
    return Behaviors.<Object, Object>intercept(
            () ->
                new BehaviorInterceptor<>(Object.class) {
                  private int taken;

                  @Override
                  public Behavior<Object> aroundReceive(
                      TypedActorContext<Object> context,
                      Object next,
                      ReceiveTarget<Object> target) {
                    if (++taken == message) {
                      action.run();
                    }
                    return target.apply(context, next);
                  }
                },
            recipe.unsafeCast())
        .narrow();
  }
}
