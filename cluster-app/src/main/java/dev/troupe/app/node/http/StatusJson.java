package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.app.audit.AuditLog;
import dev.troupe.app.local.VoterFolder;
import dev.troupe.app.node.NodeStatus;
import dev.troupe.app.node.health.DiskReport;
import dev.troupe.app.node.health.LastChanges;
import dev.troupe.app.node.health.RestoreKeeper;
import dev.troupe.app.node.membership.ConfigurationJson;
import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.status.BuildInfo;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.users.UsersClient;
import dev.troupe.cluster.Directory;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.users.Users;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.version.ClusterVersion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;

/** The body of {@code GET /status}: one node as it knows itself. */
public final class StatusJson {

  /** Where a node's configuration says from which file it is; of a node that has one. */
  public static final String FILE = NodeSettings.SECTION + ".file";

  private StatusJson() {}

  public static ObjectNode of(RunningNode node, NodeStatus status) {
    NodeSettings settings = node.settings();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", settings.name());
    json.put("pid", ProcessHandle.current().pid());
    json.put("data", settings.data().toString());
    json.put("host", settings.self().host());
    Config config = node.system().settings().config();
    json.put("config", config.hasPath(FILE) ? config.getString(FILE) : null);
    ObjectNode ports = json.putObject("ports");
    settings.ports().forEach((port, number) -> ports.put(port.name(), number));
    json.set("build", BuildInfo.current().json());
    ClusterVersion version = ClusterVersion.get(node.system());
    json.putObject(ClusterView.VERSION)
        .put("version", ClusterVersion.name(version.current()))
        .put("waitsFor", version.whyBehind().orElse(null));
    json.put("ready", status.ready());
    json.put("generation", node.generation());
    json.put("votes", settings.votes());
    Users users = Users.get(node.system());
    json.put(UsersClient.NAME, users.areKnown() && users.areRequired());
    // Nodes and commands of cluster version 6 demand these three.
    List.of("withdrawals", "user-ids", AuditLog.NAME).forEach(flag -> json.put(flag, true));
    json.set("cluster", cluster(node));
    json.set(RestoreMark.FIELD, RestoreKeeper.of(node.system()).mark().json());
    if (settings.votes()) {
      VoterFolder.read(settings.data()).ifPresent(folder -> folder.addTo(json));
      ObjectNode others = json.putObject(ClusterView.NON_VOTERS);
      NonVoterList.of(node.system())
          .current(node.cluster())
          .forEach((name, entry) -> others.put(name, entry.address()));
    }
    ArrayNode members = json.putArray("groups");
    status.groups().forEach(group -> members.add(group(group, node.changes(group.group()))));
    ObjectNode services = json.putObject("services");
    status.services().forEach((name, service) -> services.set(name, service.json()));
    json.set("disks", new DiskReport(DiskBudget.of(node.system())).json());
    return json;
  }

  private static ObjectNode cluster(RunningNode node) {
    ClusterEvent.CurrentClusterState state = node.cluster();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("self", node.clusterStatus());
    ArrayNode members = json.putArray("members");
    for (Member member : state.getMembers()) {
      // If each node listed all others, GET /nodes would grow with the square of their number.
      if (node.settings().votes() || !member.hasRole(Directory.NO_VOTE)) {
        members
            .addObject()
            .put("address", member.address().toString())
            .put("status", member.status().toString());
      }
    }
    ArrayNode unreachable = json.putArray("unreachable");
    state.getUnreachable().forEach(member -> unreachable.add(member.address().toString()));
    return json;
  }

  private static ObjectNode group(RaftStatus status, LastChanges changes) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("group", status.group())
        .put("member", status.member())
        .put("role", status.role().name().toLowerCase(Locale.ROOT))
        .put("term", status.term())
        .put("leader", status.leader().orElse(null))
        .put("commit", status.commit())
        .put("applied", status.applied())
        .put("lastIndex", status.lastIndex())
        .put("snapshotIndex", status.snapshotIndex())
        .put("roleSince", text(changes.roleSince(status)))
        .put("leaderSince", text(changes.leaderSince(status)))
        .put("membersSince", text(changes.membersSince(status)));
    ConfigurationJson.put(json, status.configuration());
    return json;
  }

  /** ISO-8601, in UTC. */
  private static String text(Optional<Instant> time) {
    return time.map(it -> it.truncatedTo(ChronoUnit.MILLIS).toString()).orElse(null);
  }
}
