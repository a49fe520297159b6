import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The node and the verdicts of the trial's programs. */
final class App {
  interface Json {}

  static final Duration LIMIT = Duration.ofSeconds(40);
  static final String BINDINGS =
      "pekko.actor.serialization-bindings.\"App$Json\" = jackson-json\n";

  private static boolean failed;

  static ActorSystem<Void> start(String settings) {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (main, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    String node =
        """
        include "troupe-cluster"
        troupe.cluster.data = ${data}
        troupe.tx.tables = [north, south]
        troupe.tx.time-limit = 30s
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = ${port} }
        pekko.cluster.seed-nodes = ["pekko://app@127.0.0.1:"${port}]
        pekko.cluster.sharding.number-of-shards = 4
        """;
    var config = ConfigFactory.load(ConfigFactory.parseString(node + BINDINGS + settings));
    return ActorSystem.create(Behaviors.empty(), "app", config);
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** The result or the failure, as text. */
  static String outcome(CompletionStage<?> stage) {
    try {
      return String.valueOf(await(stage));
    } catch (CompletionException e) {
      return "fails: " + e.getCause().getMessage();
    }
  }

  static void judge(boolean right, String seen) {
    failed |= !right;
    System.out.println((right ? "ok    " : "WRONG ") + seen);
  }

  static void stop(ActorSystem<?> system) {
    system.terminate();
    await(system.getWhenTerminated());
    halt();
  }

  /** Ends the process as abruptly as kill -9. */
  static void halt() {
    Runtime.getRuntime().halt(failed ? 1 : 0);
  }
}
