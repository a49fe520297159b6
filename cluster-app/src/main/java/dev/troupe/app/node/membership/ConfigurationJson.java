package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.raft.Configuration;

/** The members of a Raft group, as statuses and the answers of {@code /members} show them. */
public final class ConfigurationJson {

  private ConfigurationJson() {}

  public static void put(ObjectNode json, Configuration configuration) {
    configuration.voters().forEach(json.putObject("voters")::put);
    configuration.outgoing().forEach(json.putObject("outgoing")::put);
    configuration.learners().forEach(json.putObject("learners")::put);
  }
}
