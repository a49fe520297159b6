package dev.troupe.app.node;

import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.settings.NodeSettings;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The systems that a node can run: those that {@code
 * META-INF/services/dev.troupe.app.node.NodeService} names. So this package imports none of theirs.
 */
public final class AllServices {

  private AllServices() {}

  /**
   * Starts those that a node plays, for {@link NodeProcess}.
   *
   * @throws Exception if one of them cannot serve; the others are closed again
   */
  public static PlayedServices start(ActorSystem<?> system, NodeSettings settings)
      throws Exception {
    return PlayedServices.start(system, settings, ServiceCatalog.ALL);
  }
}
