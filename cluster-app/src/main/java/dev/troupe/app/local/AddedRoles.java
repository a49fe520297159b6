package dev.troupe.app.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The roles that {@code up --with} has added to a cluster: one a line, in its folder. */
public final class AddedRoles {

  /** The settings that the nodes share. */
  public static final String COMMON_FILE = "troupe.conf";

  private static final String FILE = "added-roles";

  private AddedRoles() {}

  /** None if the cluster has no such file. */
  public static SortedSet<String> read(Path data) {
    try {
      SortedSet<String> roles = new TreeSet<>(Disk.lines(data.resolve(FILE)));
      roles.removeIf(String::isBlank);
      return roles;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds to those that it has. */
  public static void add(Path data, Collection<String> roles) throws IOException {
    SortedSet<String> all = read(data);
    all.addAll(roles);
    Disk.replace(data.resolve(FILE), String.join("\n", all) + "\n");
  }

  /** The roles that the cluster's common settings give its nodes. */
  public static List<String> configured(Path data) {
    try {
      return ConfigFiles.withDefaults(data.resolve(COMMON_FILE)).getStringList("troupe.node.roles");
    } catch (ConfigException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }

  /**
   * The roles that a file of settings names for a node, by default its own; none if it is broken or
   * missing.
   */
  public static List<String> namedIn(Path file, Optional<String> node) {
    try {
      Config config = ConfigFiles.withDefaults(file);
      String name = node.orElse(config.getString("troupe.node.name"));
      String own = ConfigUtil.joinPath("troupe", "node", "members", name, "roles");
      List<String> keys =
          config.hasPath(own) ? List.of(own) : List.of("troupe.node.roles", "troupe.node.with");
      return keys.stream().flatMap(key -> config.getStringList(key).stream()).toList();
    } catch (ConfigException broken) { // the node will say why
      return List.of();
    }
  }

  /** The line for a node's file; empty if there is nothing to add. */
  public static String setting(Path data) {
    SortedSet<String> roles = read(data);
    return roles.isEmpty() ? "" : "troupe.node.with = " + roles + "\n";
  }
}
