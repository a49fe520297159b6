package dev.troupe.app.node;

import dev.troupe.net.Network;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a node gives to its services at the start of an ActorSystem.
 *
 * @param system the ActorSystem, whose configuration has all settings
 * @param settings the node's own
 * @param network the node's data lane, which all its services share: begin the names that you
 *     register with your own
 * @param cluster who else is there, and what they play
 * @param masters runs what a cluster has only once
 */
public record NodeContext(
    ActorSystem<?> system,
    NodeSettings settings,
    Network network,
    ClusterDirectory cluster,
    Masters masters) {

  /** The folder of a service below the node's own; it is for the service to make it. */
  public Path folder(NodeService service) {
    return settings.data().resolve(service.name());
  }
}
