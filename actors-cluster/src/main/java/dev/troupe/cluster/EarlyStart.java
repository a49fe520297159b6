package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.raft.settings.ApplicationSettings;
import dev.troupe.replicated.AutoStart;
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
    if (config.getString("pekko.persistence.journal.plugin").equals("troupe.journal")) {
      ApplicationSettings.requireFolders(config);
    }
    // Only the include is a wish for a node: a test kit sets the folder for any application.
    boolean hasFolder = !config.getString(ClusterSettings.SECTION + "data").isBlank();
    if (ClusterSettings.isIncluded(config) && hasFolder && system.settings().HasCluster()) {
      if (AutoStart.isWanted(config)) {
        ClusterNode.get(system).startJournal();
      } else {
        startIfUsed(system);
      }
    }
    return new Extension() {};
  }

  /** Without it a node with data could stay silent while the others found its groups anew. */
  static void requireListed(Config config) {
    String list = "pekko.library-extensions";
    if (!config.getStringList(list).contains(EarlyStart.class.getName())) {
      throw new ConfigException.BadValue(
          list,
          "lacks %s: add to the list with += instead of =".formatted(EarlyStart.class.getName()));
    }
  }

  private static void startIfUsed(ExtendedActorSystem system) {
    try {
      if (ClusterSettings.hasUsedFolder(system.settings().config())) {
        var unused = ClusterNode.get(system);
      }
    } catch (RuntimeException e) { // the application's own call gets it again
      system.log().warning("Troupe cannot start on this member: {}", e.getMessage());
    }
  }
}
