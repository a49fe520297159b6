package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells a subscriber of the whole configurations that a {@link ConfigurationWriter} publishes, and
 * never of a mixture (§2.3, and §2.4, "Configuration Management"). It may skip one that is replaced
 * quickly. The actor stops with its subscriber.
 *
 * <pre>
 * looking -> reading -> watching
 * </pre>
 */
public final class ConfigurationReader extends Recipe {
  /** What the subscriber hears. A {@link Failure} is the last. */
  public sealed interface Event permits Configuration, Failure {}

  /**
   * The values of one publication.
   *
   * @param version the czxid of its ready znode, which rises from one to the next
   */
  public record Configuration(long version, Map<String, String> values) implements Event {}

  private final ActorRef<Event> subscriber;
  private final String ready;
  private final String values;
  private long told;

  private ConfigurationReader(Setup setup, ActorRef<Event> subscriber) {
    super(setup);
    this.subscriber = subscriber;
    ready = ConfigurationWriter.ready(path);
    values = ConfigurationWriter.values(path);
    serve(subscriber);
  }

  public static Behavior<Void> create(
      ZooKeeperClient client, String path, ActorRef<Event> subscriber) {
    return behavior(client, path, setup -> new ConfigurationReader(setup, subscriber).looking());
  }

  private Behavior<Object> looking() {
    session = client.session();
    Watch watch = newWatch();
    return asking(
        asked -> asked.exists(ready, watch),
        found ->
            found.isPresent() && found.get().getCzxid() > told
                ? reading(found.get().getCzxid(), watch)
                : watching(watch));
  }

  /** A client hears of the end of {@code ready} before it can read a later value (§2.3). */
  private Behavior<Object> reading(long version, Watch watch) {
    return asking(
        asked -> Znodes.optional(asked.getChildren(values).thenCompose(all -> read(asked, all))),
        found -> {
          if (found.isPresent() && !watch.hasFired()) {
            told = version;
            subscriber.tell(new Configuration(version, found.get()));
          }
          return watching(watch);
        });
  }

  private CompletionStage<Map<String, String>> read(Znodes znodes, List<String> keys) {
    return Steps.each(
            keys,
            key ->
                znodes
                    .getData(Znodes.child(values, key))
                    .thenApply(value -> Map.entry(key, text(value.data()))))
        .thenApply(
            all ->
                all.stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private Behavior<Object> watching(Watch watch) {
    return awaiting(watch.fired(), event -> looking());
  }

  @Override
  Behavior<Object> failed(ZooKeeperFailure cause) {
    if (cause instanceof ZooKeeperFailure.Expired) {
      return looking();
    }
    subscriber.tell(Failure.of(cause));
    return Behaviors.stopped();
  }
}
