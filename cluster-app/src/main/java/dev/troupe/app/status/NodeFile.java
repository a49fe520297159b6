package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.FoundPlace;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What a client command reads in the configuration file of a node on this machine. The node itself
 * checks the whole file at its start; here it is only asked where the node is.
 */
public final class NodeFile {

  private static final String SECTION = "troupe.node";
  private static final Set<String> ANY_HOST = Set.of("0.0.0.0", "::");

  /** Where a node listens that is not told otherwise: the same as the first one of {@code up}. */
  public static final Place USUAL = Place.of(Path.of(""), ClusterFile.USUAL_BASE_PORT, 1);

  private final Path file;
  private final Config node;

  private NodeFile(Path file, Config node) {
    this.file = file;
    this.node = node;
  }

  /**
   * The node of a file, and the others that it lists.
   *
   * @throws CommandFailure with wrong usage, if it is no such file
   */
  public static KnownCluster cluster(Path given) {
    return read(given, NodeFile::cluster);
  }

  /**
   * The same for a node that may run. A relative {@code data} counts from the folder in which the
   * node was started, so the node is asked for it.
   *
   * @throws CommandFailure also if the node may run and its folder cannot be found
   */
  public static KnownCluster locate(Path given) {
    return read(given, NodeFile::locate);
  }

  private KnownCluster locate() {
    KnownCluster written = cluster();
    Place here = written.places().get(0);
    if (!isRelative()
        || Disk.isLocked(here.lockFile())
        || Ports.isFree(Ports.HTTP_HOST, here.http())) {
      return written;
    }
    return new StatusClient()
        .askPort(here.http())
        .map(NodeFile::place)
        .filter(told -> told.name().equals(here.name()) && Disk.isSame(told.configFile(), file))
        .map(told -> clusterIn(told.data()))
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitCode.NOBODY,
                    "%s has a relative troupe.node.data, and port %s is taken but does not answer as its node: run this in the folder in which the node was started"
                        .formatted(file, here.http())));
  }

  /** Refuses to start a node on another, empty folder, as a voter would forget its votes there. */
  public static void requireSameData(Place place) {
    if (read(
        place.configFile(),
        it -> it.isRelative() && !Disk.isSame(it.cluster().data(), place.data()))) {
      throw CommandFailure.usage(
          "%s has a relative troupe.node.data, which names another folder from here: write \"%s\" there"
              .formatted(place.configFile(), place.data()));
    }
  }

  private boolean isRelative() {
    return !Path.of(node.getString("data")).isAbsolute();
  }

  private static <T> T read(Path given, Function<NodeFile, T> what) {
    Path file = given.toAbsolutePath().normalize();
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw CommandFailure.usage("--config: cannot read " + given);
    }
    try {
      return what.apply(new NodeFile(file, section(file)));
    } catch (ConfigException | InvalidPathException e) {
      throw CommandFailure.usage("--config: " + given + ": " + e.getMessage());
    }
  }

  /**
   * The same for a node that has answered, if the file that it names can be read here and is its
   * own; else what its answer says.
   */
  public static KnownCluster cluster(JsonNode status) {
    Place told = place(status);
    if (Files.isReadable(told.configFile())) {
      try {
        KnownCluster cluster =
            new NodeFile(told.configFile(), section(told.configFile())).cluster();
        Place place = cluster.places().get(0);
        if (place.name().equals(told.name()) && Disk.isSame(place.data(), told.data())) {
          return cluster;
        }
      } catch (ConfigException | InvalidPathException e) {
        // Changed since the node's start: its answer has the word.
      }
    }
    return new KnownCluster(told.data(), List.of(told), Optional.empty());
  }

  /** Where a node is, by its own answer to GET /status. */
  public static Place place(JsonNode status) {
    Path data = Path.of(status.path("data").asText());
    Map<String, Integer> ports = new HashMap<>(USUAL.ports());
    status.path("ports").forEachEntry((port, number) -> ports.put(port, number.asInt()));
    return new Place(
        status.path("name").asText(),
        data,
        ports,
        status.path("host").asText(Place.LOOPBACK),
        status.path("config").isTextual()
            ? Path.of(status.path("config").textValue())
            : data.resolve("node.conf"));
  }

  /**
   * Without the defaults of the libraries, which take long to read and are hardly ever referred to.
   */
  private static Config section(Path file) {
    Config own = ConfigFiles.parse(file);
    Config resolved = ConfigFiles.resolveOwn(own);
    if (!resolved.isResolved()) {
      resolved = own.withFallback(ConfigFactory.defaultReference()).resolve();
    }
    return FoundPlace.withFolder(resolved.getConfig(SECTION), file);
  }

  private KnownCluster cluster() {
    return clusterIn(Path.of(node.getString("data")).toAbsolutePath().normalize());
  }

  private KnownCluster clusterIn(Path data) {
    Config found = FoundPlace.hasSeeds(node) ? FoundPlace.read(data) : ConfigFactory.empty();
    return new NodeFile(file, found.withFallback(node)).writtenIn(data);
  }

  private KnownCluster writtenIn(Path data) {
    String name = node.getString("name");
    Map<String, Integer> ports = new HashMap<>(USUAL.ports());
    Set<String> named = node.hasPath("ports") ? node.getObject("ports").keySet() : Set.of();
    named.stream()
        .filter(port -> isNumber("ports." + port))
        .forEach(port -> ports.put(port, node.getInt("ports." + port)));
    Place here = new Place(name, data, ports, host(name), file);
    List<Place> elsewhere = new ArrayList<>();
    for (String other : members()) {
      if (!other.equals(name) && playsTheStore(other)) {
        elsewhere.add(member(other, here));
      }
    }
    return new KnownCluster(
        data,
        List.of(here),
        elsewhere,
        ConfigFiles.text(node, "redis-password-file").map(Path::of));
  }

  private Set<String> members() {
    return FoundPlace.hasSeeds(node) ? Set.of() : new TreeSet<>(node.getObject("members").keySet());
  }

  private Place member(String name, Place here) {
    String key = "members." + name + ".";
    Map<String, Integer> ports = new HashMap<>(here.ports());
    ports.put("data", here.port("data"));
    ports.put("redis", port(key + "redis-port", here.redis()));
    ports.put("cluster", port(key + "cluster-port", here.cluster()));
    return new Place(name, Path.of(""), ports, node.getString(key + "host"), Path.of(""));
  }

  private boolean playsTheStore(String member) {
    String own = "members." + member + ".roles";
    String roles = node.hasPath(own) ? own : "roles";
    return !node.hasPath(roles) || node.getStringList(roles).contains("store");
  }

  /** Where programs on this machine find its Redis port and its data lane. */
  private String host(String name) {
    return ConfigFiles.text(node, "host")
        .filter(host -> !ANY_HOST.contains(host))
        .orElseGet(
            () ->
                FoundPlace.hasSeeds(node)
                    ? Place.LOOPBACK
                    : node.getString("members." + name + ".host"));
  }

  private boolean isNumber(String key) {
    return node.hasPath(key) && node.getString(key).matches("[0-9]{1,5}");
  }

  private int port(String key, int usual) {
    return isNumber(key) ? node.getInt(key) : usual;
  }
}
