package dev.troupe.app.kv.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.TextTable;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What each node of a spread store holds, for {@code troupe shards}. */
record NodeShares(ShardConfiguration shards, Hosting hosting) {

  String table() {
    List<List<String>> rows =
        new ArrayList<>(List.of(List.of("NODE", "STATE", "SHARDS", "GROUPS")));
    for (String node : hosting.nodes().keySet()) {
      List<String> groups = groups(node).map(group -> group + note(node, group)).toList();
      rows.add(
          List.of(
              node,
              state(node),
              Integer.toString(load(node)),
              groups.isEmpty() ? "-" : String.join(" ", groups)));
    }
    return TextTable.of(rows);
  }

  void addTo(ObjectNode json) {
    json.put("copies", hosting.copies());
    hosting.moving().forEach(json.putArray("moving")::add);
    ArrayNode nodes = json.putArray("nodes");
    for (String name : hosting.nodes().keySet()) {
      ObjectNode node = nodes.addObject().put("name", name).put("state", state(name));
      node.put("shards", load(name));
      groups(name).forEach(node.putArray("groups")::add);
    }
  }

  private Stream<String> groups(String node) {
    return Stream.concat(
        Stream.of(Shards.FIRST_GROUP).filter(first -> hosting.nodes().get(node).votes()),
        hosting.groupsOn(node).stream());
  }

  private int load(String node) {
    return groups(node).mapToInt(shards::shardsOf).sum();
  }

  private String note(String node, String group) {
    Hosting.Members members = hosting.groups().get(group);
    if (members != null && !members.wanted().contains(node)) {
      return "(goes)";
    }
    return members != null && !members.settled().voters().contains(node) ? "(comes)" : "";
  }

  private String state(String name) {
    Hosting.Node node = hosting.nodes().get(name);
    if (node.retiring()) {
      return hosting.groupsOn(name).isEmpty() ? "retired" : "retiring";
    }
    return node.health().name().toLowerCase(Locale.ROOT);
  }
}
