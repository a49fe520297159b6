package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.common.PathUtils;

/**
 * Publishes a configuration of many znodes by a ready znode (§2.3): the writer deletes {@code
 * ready}, writes the values, and creates {@code ready} again. {@link ConfigurationReader}s take
 * only what they have read under one {@code ready}.
 *
 * <p>The paper has a single writer. Here a writer first raises the version of the configuration's
 * znode, and each of its writes checks that version. So a later writer shuts out an earlier one.
 *
 * <p>After a failed writer, readers keep what they have, and new ones wait for the next {@link
 * Publish}.
 */
public final class ConfigurationWriter extends OneAtATime<ConfigurationWriter.Publish> {
  /** Replaces all values. Each key becomes the name of a znode. */
  public record Publish(Map<String, String> values, Duration limit, ActorRef<Reply> replyTo)
      implements OneAtATime.Request {
    public Publish {
      values = Map.copyOf(values);
      values.forEach(
          (key, value) -> {
            require(
                !key.isEmpty() && !key.contains("/"), "the key '" + key + "' is no znode's name");
            PathUtils.validatePath("/" + key);
            bytes(value);
          });
      checkLimit(limit);
    }
  }

  /** What it answers. */
  public sealed interface Reply permits Published, Superseded, Failure {}

  /** The values are ready. */
  public record Published() implements Reply {}

  /** Another writer has begun since. Readers get all of these values or none. */
  public record Superseded() implements Reply {}

  private final String ready;
  private final String values;

  private ConfigurationWriter(Setup setup) {
    super(setup, Publish.class);
    ready = ready(path);
    values = values(path);
  }

  public static Behavior<Publish> create(ZooKeeperClient client, String path) {
    return behavior(client, path, setup -> new ConfigurationWriter(setup).idle());
  }

  static String ready(String configuration) {
    return Znodes.child(configuration, "ready");
  }

  static String values(String configuration) {
    return Znodes.child(configuration, "values");
  }

  @Override
  Behavior<Object> begin(Publish publish) {
    return writing(
        asked ->
            asked
                .ensure(values, CreateMode.PERSISTENT)
                .thenCompose(made -> asked.setData(path, new byte[0], Znodes.ANY_VERSION)),
        stat -> replacing(publish, Op.check(path, stat.getVersion())));
  }

  private Behavior<Object> replacing(Publish publish, Op guard) {
    return writing(
        asked ->
            Znodes.<Reply>recover(
                delete(asked, guard, ready)
                    .thenCompose(gone -> asked.getChildren(values))
                    .thenCompose(old -> replace(asked, guard, old, publish.values()))
                    .thenCompose(written -> write(asked, guard, create(asked, ready, "")))
                    .thenApply(made -> new Published()),
                Code.BADVERSION,
                new Superseded()),
        reply -> answer(publish.replyTo(), reply));
  }

  private CompletionStage<?> replace(
      ZooKeeperSession asked, Op guard, List<String> old, Map<String, String> fresh) {
    return Steps.each(old, key -> delete(asked, guard, Znodes.child(values, key)))
        .thenCompose(
            emptied ->
                Steps.each(
                    List.copyOf(fresh.keySet()),
                    key ->
                        write(
                            asked,
                            guard,
                            create(asked, Znodes.child(values, key), fresh.get(key)))));
  }

  private static Op create(ZooKeeperSession asked, String znode, String value) {
    return Op.create(
        znode, bytes(value), new ArrayList<>(asked.settings().acl()), CreateMode.PERSISTENT);
  }

  private static CompletionStage<Void> delete(ZooKeeperSession asked, Op guard, String znode) {
    return Znodes.recover(
        write(asked, guard, Op.delete(znode, Znodes.ANY_VERSION)), Code.NONODE, null);
  }

  private static CompletionStage<Void> write(ZooKeeperSession asked, Op guard, Op write) {
    return asked.multi(List.of(guard, write)).thenAccept(results -> {});
  }
}
