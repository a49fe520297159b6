package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.RoleGroup;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.ops.Disk;
import dev.troupe.raft.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether all members of a role's group can apply a newer kind of entry. Their statuses tell it: a
 * node that can has a certain field there, which is true once that node knows it of all. A file
 * keeps the result, so that it holds after a restart while a member is down.
 */
@InternalApi
public final class UpgradedMembers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradedMembers.class);
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(5);

  private final String role;
  private final String field;
  private final Path file;
  private final Set<String> upgraded = new HashSet<>();
  private volatile boolean all;
  private volatile Cancellable asking;

  /** Knows only its own node, and what the file in the node's folder says. */
  public UpgradedMembers(String self, Path data, String role, String field) {
    this.role = role;
    this.field = field;
    this.file = data.resolve(role + "." + field);
    this.all = Files.exists(file);
    upgraded.add(self);
  }

  /** Asks the group's members until all are known. */
  public void follow(ActorSystem<?> system, RoleGroup group) {
    Runnable round = () -> group.last().ifPresent(own -> ask(system, own.configuration()));
    asking =
        system
            .scheduler()
            .scheduleWithFixedDelay(Duration.ZERO, ASK_AGAIN, round, system.executionContext());
  }

  private void ask(ActorSystem<?> system, Configuration group) {
    if (all) {
      close();
      return;
    }
    Set<String> members = group.members().keySet();
    for (String name : members) {
      var unused =
          StatusExchange.ask(system, group.members().get(name), ASK_LIMIT)
              .thenAccept(told -> told.ifPresent(status -> heard(name, status, members)));
    }
  }

  synchronized void heard(String member, JsonNode status, Set<String> members) {
    JsonNode said = status.path("services").path(role).path(field);
    if (said.isBoolean()) {
      upgraded.add(member);
    }
    if (!all && (said.asBoolean() || upgraded.containsAll(members))) {
      all = true;
      try {
        Disk.replace(file, "All members of the group are of a version that has this.\n");
      } catch (IOException e) {
        LOG.warn("cannot write {}: after a restart this node asks the others again", file, e);
      }
    }
  }

  /** Once true, it stays so. */
  public boolean all() {
    return all;
  }

  /** Adds what the others need to the role's part of this node's status. */
  public void tell(ObjectNode details) {
    details.put(field, all);
  }

  @Override
  public void close() {
    if (asking != null) {
      asking.cancel();
    }
  }
}
