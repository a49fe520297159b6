package dev.troupe.app.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.cluster.PrivateFolder;
import dev.troupe.net.peer.AllowedAccounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the configuration files of the nodes that {@code up} starts. */
public final class NodeConfigWriter {

  /** Below the cluster's folder: the user's own settings for every node. */
  public static final String COMMON_FILE = AddedRoles.COMMON_FILE;

  /** The common file may say something of single voters. Only null ends HOCON's merging. */
  private static final String NO_MEMBERS = "troupe.node.members = null\ntroupe.node.members {}\n";

  /** So that a service may have ports next to each other. */
  private static final int OFFSETS_APART = 100;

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

  /** Whether the common file admits every account of the machine. */
  public static boolean isOpen(ClusterFile cluster) {
    try {
      Config common = ConfigFiles.parse(cluster.data().resolve(COMMON_FILE));
      return AllowedAccounts.namesIn(ConfigFiles.resolveOwn(common)).contains("*");
    } catch (ConfigException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }

  /** Makes it so by a last line, which overrides an earlier list. */
  public static void open(ClusterFile cluster) throws IOException {
    Path file = cluster.data().resolve(COMMON_FILE);
    String line = "\n# Written by `troupe up --open`.\n" + AllowedAccounts.SETTING + " = [\"*\"]\n";
    if (TextFiles.isWide(file)) {
      Disk.replace(file, TextFiles.read(file) + line);
    } else { // in place, so that the file keeps its mode and its links
      Files.writeString(file, line, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    }
  }

  /** Writes the file of one node. */
  public static void write(ClusterFile cluster, Place place) {
    try {
      PrivateFolder.create(place.data());
      Disk.replace(
          place.configFile(),
          cluster.isWorker(place.name())
              ? text(cluster, place, seeds(cluster), workerDefaults(cluster)) + NO_MEMBERS
              : text(cluster, place, members(cluster), "") + keptRoles(cluster, place));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String seeds(ClusterFile cluster) {
    return cluster.voters().stream()
        .map(voter -> quoted(Ports.inAddress(voter.host()) + ":" + voter.cluster()))
        .collect(Collectors.joining(", ", "seeds = [", "]"));
  }

  /** A worker's file does not tell it how many nodes share the machine's processors. */
  private static String workerDefaults(ClusterFile cluster) {
    int share = Runtime.getRuntime().availableProcessors() / cluster.places().size();
    return lines(ServiceSpecs.all().map(ServiceSpec::processorsSetting), Math.max(1, share));
  }

  private static String members(ClusterFile cluster) {
    return cluster.firstPlaces().stream()
        .map(
            member ->
                "    %s { host = \"127.0.0.1\", cluster-port = %s, redis-port = %s }"
                    .formatted(member.name(), member.cluster(), member.redis()))
        .collect(Collectors.joining("\n", "members {\n", "\n  }"));
  }

  private static String text(ClusterFile cluster, Place place, String others, String defaults) {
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
          %s%s
        }
        %sinclude %s
        """
            .formatted(
                COMMON_FILE,
                place.name(),
                quoted(place.data().toString()),
                ports(place),
                others,
                password,
                defaults + portOffsets(cluster, place),
                "file(" + quoted(cluster.data().resolve(COMMON_FILE).toString()) + ")")
        + AddedRoles.setting(cluster.data());
  }

  /** The nodes share one loopback, so only the first can open a port under its own number. */
  private static String portOffsets(ClusterFile cluster, Place place) {
    Set<String> roles = AddedRoles.read(cluster.data());
    roles.addAll(
        AddedRoles.namedIn(cluster.data().resolve(COMMON_FILE), Optional.of(place.name())));
    int index = (place.redis() - cluster.basePort()) / Place.PORTS_A_NODE - 1;
    return lines(ServiceSpecs.of(roles).map(ServiceSpec::portOffsetSetting), OFFSETS_APART * index);
  }

  private static String lines(Stream<String> keys, int value) {
    return keys.filter(key -> !key.isEmpty())
        .map(key -> key + " = " + value + "\n")
        .collect(Collectors.joining());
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
    return DeclaredPort.FIXED.stream()
        .map(port -> port.name() + " = " + place.port(port.name()))
        .collect(Collectors.joining(", "));
  }

  /** A string as JSON and HOCON write it. */
  private static String quoted(String text) {
    return Json.MAPPER.getNodeFactory().textNode(text).toString();
  }
}
