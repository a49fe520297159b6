package dev.troupe.gfs;

import org.apache.pekko.annotation.InternalApi;

/** What the master's actor accepts from its own node. Everybody else reaches it by the network. */
public interface MasterCommand {

  /** A message from the network, or one that its node has for it. */
  @InternalApi
  record Heard(GfsMessage.ToMaster message) implements MasterCommand {}
}
