package dev.troupe.app.ops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the configuration files of the nodes that {@code up} starts. */
public final class NodeConfigWriter {

  /** Below the cluster's folder: the user's own settings for every node. */
  public static final String COMMON_FILE = "troupe.conf";

  /** The resource with the node's own keys; {@link SettingsTemplate} adds those of its services. */
  public static final String TEMPLATE = "/troupe-template.conf";

  private NodeConfigWriter() {}

  /** Puts the annotated file of all keys there, unless the user has one already. */
  public static void writeCommonIfMissing(ClusterFile cluster) {
    Path file = cluster.data().resolve(COMMON_FILE);
    if (Files.exists(file)) {
      return;
    }
    try {
      Disk.replace(file, SettingsTemplate.text());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the file of one node. */
  public static void write(ClusterFile cluster, Place place) {
    write(cluster, place, "");
  }

  /**
   * The same as {@code up} does at each start of a node. It starts all first members, so nodes with
   * empty folders can wait for all of them, and never found a second group beside a slow node with
   * data.
   */
  static void writeForJointStart(ClusterFile cluster, Place place) {
    boolean all = cluster.later().removed().isEmpty();
    write(cluster, place, all ? "troupe.raft.membership.founding-wait = forever\n" : "");
  }

  private static void write(ClusterFile cluster, Place place, String defaults) {
    try {
      Disk.replace(place.configFile(), text(cluster, place, defaults) + keptRoles(cluster, place));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(ClusterFile cluster, Place place, String defaults) {
    String members =
        cluster.firstPlaces().stream()
            .map(
                member ->
                    "    %s { host = \"127.0.0.1\", cluster-port = %s, redis-port = %s }"
                        .formatted(member.name(), member.cluster(), member.redis()))
            .collect(Collectors.joining("\n"));
    String password =
        cluster
            .passwordFile()
            .map(file -> "\n  redis-password-file = " + quoted(file.toString()))
            .orElse("");
    return """
        # Written by `troupe up` at each start of this node. Put your own settings, for all nodes,
        # into %s beside the nodes' folders, which documents every key.
        troupe.node {
          name = "%s"
          data = %s
          ports { %s }
          members {
        %s
          }%s
        }
        %sinclude %s
        """
        .formatted(
            COMMON_FILE,
            place.name(),
            quoted(place.data().toString()),
            ports(place),
            members,
            password,
            defaults,
            "file(" + quoted(cluster.data().resolve(COMMON_FILE).toString()) + ")");
  }

  /** In this node's file alone: the others still list the store's first voters. */
  private static String keptRoles(ClusterFile cluster, Place place) {
    List<String> roles = KeptNodes.roles(cluster, place);
    return roles.isEmpty()
        ? ""
        : "# Removed from the store's group.\ntroupe.node.members.%s.roles = %s\n"
            .formatted(place.name(), roles);
  }

  /** But for those that move: they follow from the others. */
  private static String ports(Place place) {
    return place.ports().entrySet().stream()
        .filter(port -> !port.getKey().moves())
        .map(port -> port.getKey().key() + " = " + port.getValue())
        .collect(Collectors.joining(", "));
  }

  /** A string as JSON and HOCON write it. */
  private static String quoted(String text) {
    return Json.MAPPER.getNodeFactory().textNode(text).toString();
  }
}
