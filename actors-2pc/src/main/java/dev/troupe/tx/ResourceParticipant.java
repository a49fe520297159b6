package dev.troupe.tx;

import dev.troupe.tx.resource.ResourceManager;
import org.apache.pekko.actor.typed.Behavior;

/** Speaks two-phase commit for a {@link Resource}, which is its only memory over a crash. */
public final class ResourceParticipant {

  private ResourceParticipant() {}

  /** To be spawned once, in the process that has the resource. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self, Resource resource) {
    return ResourceManager.create(setup, self, resource);
  }
}
