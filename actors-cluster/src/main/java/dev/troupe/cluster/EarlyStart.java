package dev.troupe.cluster;

import com.typesafe.config.Config;
import dev.troupe.replicated.AutoStart;
import java.util.Optional;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.annotation.InternalApi;

/**
 * Starts the {@link ClusterNode} with its ActorSystem where a later start could split a group. A
 * node with a used folder tells the others what it has, however late the application starts its
 * systems. The replicated journal asks the cluster before it founds its group.
 */
@InternalApi
public final class EarlyStart extends AbstractExtensionId<Extension>
    implements ExtensionIdProvider {

  @Override
  public EarlyStart lookup() {
    return this;
  }

  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    Config config = system.settings().config();
    if (system.settings().HasCluster()
        && !config.getString(ClusterSettings.SECTION + "data").isBlank()) {
      usable(system).filter(node -> startsJournal(config)).ifPresent(ClusterNode::startJournal);
    }
    return new Extension() {};
  }

  private static boolean startsJournal(Config config) {
    return config.getStringList("pekko.extensions").contains(AutoStart.class.getName());
  }

  private static Optional<ClusterNode> usable(ExtendedActorSystem system) {
    Config config = system.settings().config();
    try {
      return startsJournal(config) || ClusterSettings.hasUsedFolder(config)
          ? Optional.of(ClusterNode.get(system))
          : Optional.empty();
    } catch (RuntimeException e) { // the application's own call gets it again
      system.log().warning("Troupe cannot start on this member: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
