package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Who is in a group, for people: one line for each member. */
public final class MembersTable {

  private MembersTable() {}

  /**
   * A heading, and the members in the order of their names.
   *
   * @param group has {@code voters}, {@code outgoing} and {@code learners}, each by name and
   *     address
   * @param leader the name of the one that leads, where known
   */
  public static String of(JsonNode group, Optional<String> leader) {
    TreeMap<String, String> lines = new TreeMap<>();
    group.path("outgoing").fields().forEachRemaining(it -> put(lines, it, "leaving", leader));
    group.path("learners").fields().forEachRemaining(it -> put(lines, it, "learner", leader));
    group.path("voters").fields().forEachRemaining(it -> put(lines, it, "voter", leader));
    StringBuilder text = new StringBuilder(line("MEMBER", "IS", "LEADS", "ADDRESS"));
    lines.values().forEach(text::append);
    return text.toString();
  }

  /** The nodes without a vote as a table of their own; nothing if there are none. */
  public static String ofNonVoters(ClusterView view) {
    String format = "%-10s %-15s %s%n";
    Set<String> missing = view.missingNonVoters();
    StringBuilder rows = new StringBuilder();
    view.nonVoters()
        .forEach(
            (name, address) ->
                rows.append(
                    format.formatted(name, missing.contains(name) ? "missing" : "up", address)));
    return rows.isEmpty() ? "" : "\n" + format.formatted("NON-VOTER", "IS", "ADDRESS") + rows;
  }

  private static void put(
      TreeMap<String, String> lines,
      Map.Entry<String, JsonNode> member,
      String is,
      Optional<String> leader) {
    String name = member.getKey();
    String leads = leader.filter(name::equals).isPresent() ? "leads" : "-";
    lines.put(name, line(name, is, leads, member.getValue().asText()));
  }

  private static String line(String name, String is, String leads, String address) {
    return "%-10s %-8s %-6s %s%n".formatted(name, is, leads, address);
  }
}
