package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.TextTable;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.journal.budget.Sizes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes and their members of groups as a table for people. */
public final class StatusTable {

  private static final List<String> HEADER =
      List.of(
          "NODE", "PID", "REDIS", "HTTP", "GROUP", "ROLE", "TERM", "LEADER", "COMMIT", "APPLIED",
          "LAG", "SINCE");

  private static final List<String> SERVICES = List.of("NODE", "SERVICE", "STATE");

  private StatusTable() {}

  /**
   * A heading, and one line for each member of a group; one for a node that has none. Below it how
   * each node's services stand and who uses its disks, where nodes tell of any, and its build.
   */
  public static String of(ClusterView view) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    for (NodeView node : view.nodes()) {
      List<JsonNode> members = node.groups();
      if (members.isEmpty()) {
        String role = view.votes(node) ? "-" : "non-voter";
        rows.add(row(node, List.of("-", node.reachable() ? role : "unreachable")));
      }
      members.forEach(member -> rows.add(row(node, memberCells(view, member))));
    }
    return Stream.of(
            rows, services(view), taskLimits(view), disks(view), builds(view), version(view))
        .filter(table -> !table.isEmpty())
        .map(TextTable::of)
        .collect(Collectors.joining("\n"));
  }

  private static List<List<String>> version(ClusterView view) {
    return view.version()
        .map(it -> List.of(it.path("version").asText(), it.path("waitsFor").asText("-")))
        .map(row -> List.of(List.of("CLUSTER VERSION", "WAITS BECAUSE"), row))
        .orElse(List.of());
  }

  private static List<List<String>> builds(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NODE", "BUILD", "DATE", "FORMAT", "VERSION"));
    for (NodeView node : view.nodes()) {
      rows.add(
          Stream.concat(Stream.of(node.place().name()), node.build().cells().stream()).toList());
    }
    return rows;
  }

  private static List<List<String>> taskLimits(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    for (NodeView node : view.nodes()) {
      for (JsonNode limits : node.services().findValues("taskLimits")) {
        rows.add(
            List.of(
                node.place().name(),
                limits.path("enforcedBy").asText(),
                limits.path("memoryMegabytes") + " of " + limits.path("memoryOfAllMegabytes"),
                limits.path("processes") + " of " + limits.path("processesOfAll")));
      }
    }
    return headed(List.of("NODE", "TASKS LIMITED BY", "MiB FOR ONE", "PROCESSES FOR ONE"), rows);
  }

  private static List<List<String>> disks(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    for (NodeView node : view.nodes()) {
      for (JsonNode disk : node.disks()) {
        String free =
            Sizes.of(disk.path("freeBytes").asLong())
                + " of "
                + Sizes.of(disk.path("totalBytes").asLong());
        String inodes =
            disk.hasNonNull("totalInodes")
                ? disk.path("freeInodes").asLong() + " of " + disk.path("totalInodes").asLong()
                : "-";
        rows.add(
            List.of(node.place().name(), disk.path("folder").asText(), free, inodes, users(disk)));
      }
    }
    return headed(List.of("NODE", "DISK OF", "FREE", "FREE INODES", "USED BY"), rows);
  }

  /** The systems with a mebibyte or more, the largest first. */
  private static String users(JsonNode disk) {
    return disk.path("systems")
        .valueStream()
        .map(it -> Map.entry(it.path("system").asText(), it.path("usedBytes").asLong()))
        .filter(it -> it.getValue() >= 1 << 20)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(it -> it.getKey() + " " + Sizes.of(it.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static List<List<String>> services(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    for (NodeView node : view.nodes()) {
      node.services()
          .forEachEntry((name, it) -> rows.add(List.of(node.place().name(), name, state(it))));
    }
    return headed(SERVICES, rows);
  }

  /** A table without rows has no header either. */
  private static List<List<String>> headed(List<String> header, List<List<String>> rows) {
    return rows.isEmpty() ? rows : Stream.concat(Stream.of(header), rows.stream()).toList();
  }

  /** Ready, or why not; then what the service tells in words. Its numbers are for programs. */
  private static String state(JsonNode service) {
    String serves =
        service.has("damage") ? "degraded: " + service.path("damage").asText() : "ready";
    StringBuilder text =
        new StringBuilder(
            service.path("ready").asBoolean() ? serves : service.path("problem").asText());
    service.forEachEntry(
        (key, value) -> {
          boolean shown = List.of("ready", "problem", "damage").contains(key);
          if (!shown && value.isTextual()) {
            text.append(", ").append(key).append(' ').append(value.asText());
          }
        });
    return text.toString();
  }

  private static List<String> memberCells(ClusterView view, JsonNode member) {
    OptionalLong lag = view.lag(member);
    return List.of(
        member.path("group").asText(),
        member.path("role").asText(),
        member.path("term").asText(),
        member.path("leader").isTextual() ? member.path("leader").asText() : "-",
        member.path("commit").asText(),
        member.path("applied").asText(),
        lag.isPresent() ? Long.toString(lag.getAsLong()) : "-",
        since(member.path("roleSince")));
  }

  /** When it took its role, to the second. */
  private static String since(JsonNode time) {
    return time.isTextual()
        ? Instant.parse(time.textValue()).truncatedTo(ChronoUnit.SECONDS).toString()
        : "-";
  }

  private static List<String> row(NodeView node, List<String> rest) {
    List<String> cells = new ArrayList<>();
    cells.add(node.place().name());
    cells.add(node.pid().map(String::valueOf).orElse("-"));
    cells.add(redis(node.place()));
    cells.add(Integer.toString(node.place().http()));
    cells.addAll(rest);
    while (cells.size() < HEADER.size()) {
      cells.add("-");
    }
    return cells;
  }

  /** With the host of a node that is not on loopback. */
  private static String redis(Place place) {
    String host = Ports.inAddress(place.host());
    return place.host().equals(Place.LOOPBACK) ? "" + place.redis() : host + ":" + place.redis();
  }
}
