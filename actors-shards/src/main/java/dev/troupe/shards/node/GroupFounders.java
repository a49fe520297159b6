package dev.troupe.shards.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.cluster.ClusterSettings;
import dev.troupe.journal.disk.TextFile;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's further groups with their first members, in a file, so that all recover side by side
 * at a start. Without the file the node finds them in the logs, one after the other.
 */
final class GroupFounders {
  private static final Logger LOG = LoggerFactory.getLogger(GroupFounders.class);

  private static final Duration STATUS_LIMIT = Duration.ofSeconds(10);

  private final ClusterSettings node;
  private final Map<String, String> addresses;
  private final Raft raft;

  /** A group has no founders here once they count no more. */
  private final Map<String, Map<String, String>> known;

  /** With the addresses that the settings have, by name. */
  GroupFounders(ClusterSettings node, Map<String, String> addresses, Raft raft) {
    this.addresses = addresses;
    this.node = node;
    this.raft = raft;
    this.known = new ConcurrentSkipListMap<>(read());
  }

  Map<String, Map<String, String>> known() {
    return new TreeMap<>(known);
  }

  private Path file() {
    return node.data().resolve("store.groups");
  }

  private Map<String, Map<String, String>> read() {
    try {
      var json = ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON);
      Config noted = ConfigFactory.parseFile(file().toFile(), json); // empty if there is none
      Map<String, Map<String, String>> groups = new TreeMap<>();
      for (String group : noted.root().keySet()) {
        Map<String, String> founders = new TreeMap<>();
        noted
            .getObject(ConfigUtil.quoteString(group))
            .unwrapped()
            .forEach((name, at) -> founders.put(name, at.toString()));
        groups.put(group, founders);
      }
      return groups;
    } catch (ConfigException e) {
      LOG.warn("cannot read {}: this node finds its groups in the logs", file(), e);
      return new TreeMap<>();
    }
  }

  /** Returns the members to start the group with, where the settings have them now. */
  SortedMap<String, String> members(String group, Map<String, String> founders) {
    if (!known.containsKey(group)) {
      // An only founder that has lost its disk would found the group a second time, all by itself.
      boolean outgrown = founders.keySet().equals(Set.of(node.name())) && hasCompany();
      remember(group, outgrown ? Map.of() : founders);
    }
    SortedMap<String, String> members = new TreeMap<>(known.get(group));
    members.replaceAll(addresses::getOrDefault);
    if (joins(group)) { // only where to find the others
      members.putAll(addresses);
    }
    return members;
  }

  boolean joins(String group) {
    return !known.get(group).containsKey(node.name());
  }

  private boolean hasCompany() {
    RaftStatus first = StoreMembers.first(raft.status(STATUS_LIMIT).toCompletableFuture().join());
    return Stream.concat(first.leader().stream(), first.configuration().voters().keySet().stream())
        .anyMatch(name -> !name.equals(node.name()));
  }

  /**
   * Once the log names other members, a start needs the addresses of all configured nodes. A
   * founder that the settings do not list is found by the log.
   */
  void see(RaftStatus own) {
    Set<String> founders = known.get(own.group()).keySet();
    boolean same =
        founders.containsAll(own.configuration().voters().keySet())
            && addresses.keySet().containsAll(founders);
    boolean erased = own.role() == RoleName.LEARNER && own.configuration().isEmpty();
    if (!founders.isEmpty() && ((own.commit() > 0 && !same) || (erased && !joins(own.group())))) {
      remember(own.group(), Map.of());
    }
  }

  private synchronized void remember(String group, Map<String, String> founders) {
    known.put(group, founders);
    try {
      String json = ConfigValueFactory.fromMap(known).render(ConfigRenderOptions.concise());
      TextFile.replace(file(), json + "\n");
    } catch (IOException e) {
      LOG.warn("cannot write {}", file(), e);
    }
  }
}
