package dev.troupe.app.node.membership;

import dev.troupe.cluster.NodeExtensionId;
import java.util.Collection;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The nodes that hand their data over, on the masters' node. The master of GFS has them in its
 * journal; Petal's manager runs beside it and follows, so that one event retires a node from both.
 */
public final class RetiringNodes implements Extension {
  private static final ExtensionId<RetiringNodes> ID =
      new NodeExtensionId<>(system -> new RetiringNodes());

  private volatile Set<String> names = Set.of();

  private RetiringNodes() {}

  public static RetiringNodes of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Called with each status of the master. */
  public void set(Collection<String> now) {
    names = Set.copyOf(now);
  }

  public Set<String> names() {
    return names;
  }
}
