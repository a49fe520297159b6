package dev.troupe.replicated;

import dev.troupe.raft.Raft;
import java.time.Duration;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionIdProvider;

/**
 * For {@code pekko.extensions}: starts the node's member with its ActorSystem, since the others
 * need its vote before an actor of this node needs the journal.
 */
public final class AutoStart extends AbstractExtensionId<Extension> implements ExtensionIdProvider {
  private static final Duration RECOVERY = Duration.ofSeconds(30);

  @Override
  public AutoStart lookup() {
    return this;
  }

  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    ReplicatedGroup group = ReplicatedGroup.get(system);
    if (group.settings().self().isPresent()) {
      // Actors that wait for the group could take all of Pekko's recovery permits before the
      // member's own storage has one.
      Raft.get(group.system).status(RECOVERY).toCompletableFuture().join();
    }
    return new Extension() {};
  }
}
