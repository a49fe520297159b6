package dev.troupe.app.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.place.Place;
import dev.troupe.app.spec.Pinning;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterFile;
import java.util.List;
import java.util.stream.Stream;

/**
 * Nodes of {@code up} that the store's group has removed, and that {@code up} starts all the same,
 * without the store: the masters are pinned to them, so only their journal has the names of GFS's
 * files, or the jobs of MapReduce.
 */
public final class KeptNodes {
  /** The roles whose groups a removed node has left. */
  private static final List<String> LEFT =
      Stream.concat(Stream.of("store"), ServiceSpecs.withOwnGroup().stream()).toList();

  private KeptNodes() {}

  /** Those of a cluster, by the settings in its folder. */
  public static List<Place> of(ClusterFile cluster) {
    return cluster.firstPlaces().stream().filter(it -> !roles(cluster, it).isEmpty()).toList();
  }

  /** What a node still plays if it is kept; else nothing. */
  static List<String> roles(ClusterFile cluster, Place place) {
    if (!cluster.later().removed().contains(place.name())) {
      return List.of();
    }

    try {
      Config config = settings(cluster);
      List<String> roles = configuredRoles(config, place);
      boolean isHome =
          roles.stream()
              .filter(Pinning.SETTINGS::containsKey)
              .anyMatch(role -> home(cluster, config, role).equals(place.name()));
      return isHome ? roles.stream().filter(role -> !LEFT.contains(role)).toList() : List.of();
    } catch (ConfigException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }

  /** True for the node to which the master of GFS is pinned. */
  static boolean hasMaster(ClusterFile cluster, Place place) {
    try {
      Config config = settings(cluster);
      return configuredRoles(config, place).contains(ServiceSpecs.mastersRole())
          && home(cluster, config, ServiceSpecs.mastersRole()).equals(place.name());
    } catch (ConfigException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }

  private static Config settings(ClusterFile cluster) {
    return ConfigFiles.withDefaults(cluster.data().resolve(AddedRoles.COMMON_FILE));
  }

  /** Empty unless the masters are pinned. */
  private static String home(ClusterFile cluster, Config config, String role) {
    if (cluster.firstPlaces().stream().noneMatch(place -> Pinning.isOn(config, place.data()))) {
      return "";
    }
    String named = config.getString(Pinning.SETTINGS.get(role));
    if (!named.equals("auto")) {
      return named;
    }
    return cluster.firstPlaces().stream()
        .filter(place -> configuredRoles(config, place).contains(role))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static List<String> configuredRoles(Config config, Place place) {
    String own = "troupe.node.members." + place.name() + ".roles";
    return config.getStringList(config.hasPath(own) ? own : "troupe.node.roles");
  }
}
