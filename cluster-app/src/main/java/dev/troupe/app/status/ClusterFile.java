package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.app.json.JsonTrees;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code up} remembers of a cluster on this machine, in {@code cluster.json} of its data
 * folder. The membership of its groups hangs on it, so it is never changed by a later {@code up}.
 *
 * @param data the cluster's folder, absolute
 * @param nodes how many nodes there are
 * @param basePort see {@link Place}
 * @param passwordFile file with the password of the Redis ports, if they have one
 * @param javaOptions options of the nodes' JVMs, separated by blanks, if other than the defaults
 * @param later which nodes have come and gone since
 */
public record ClusterFile(
    Path data,
    int nodes,
    int basePort,
    Optional<Path> passwordFile,
    Optional<String> javaOptions,
    LaterNodes later) {

  /** From which the ports of a cluster are counted that is given no other; a node's own, too. */
  public static final int USUAL_BASE_PORT = DeclaredPort.USUAL_BASE_PORT;

  /** How many voters one machine may have. */
  public static final int MAX_NODES = 9;

  /** The last port of the last node has to be a port. */
  public static final int MAX_BASE_PORT = 65_535 - Place.PORTS_A_NODE * (MAX_NODES + 1);

  private static final String FILE = "cluster.json";

  /** Checks the bounds; wrong usage if one is passed. */
  public ClusterFile {
    data = data.toAbsolutePath().normalize();
    if (nodes < 1 || nodes > MAX_NODES) {
      throw CommandFailure.usage("--nodes must be 1 to " + MAX_NODES + ", not " + nodes);
    }
    checkBasePort(basePort);
  }

  /** A cluster with the nodes that it was made with. */
  public ClusterFile(
      Path data,
      int nodes,
      int basePort,
      Optional<Path> passwordFile,
      Optional<String> javaOptions) {
    this(data, nodes, basePort, passwordFile, javaOptions, LaterNodes.NONE);
  }

  /** A cluster whose JVMs get the default options. */
  public ClusterFile(Path data, int nodes, int basePort, Optional<Path> passwordFile) {
    this(data, nodes, basePort, passwordFile, Optional.empty());
  }

  /** Ends the command with wrong usage if node ports would not be ports of ordinary users. */
  public static void checkBasePort(int basePort) {
    if (basePort < 1024 || basePort > MAX_BASE_PORT) {
      throw CommandFailure.usage(
          "--base-port must be 1024 to " + MAX_BASE_PORT + ", not " + basePort);
    }
  }

  /** Where the nodes are that it was made with, in order: the same for ever. */
  public List<Place> firstPlaces() {
    return IntStream.rangeClosed(1, nodes).mapToObj(i -> Place.of(data, basePort, i)).toList();
  }

  /**
   * Where its nodes are on this machine: those of {@link #ownPlaces} that have not left, and those
   * added.
   */
  public List<Place> places() {
    return later.with(ownPlaces());
  }

  /**
   * The nodes whose files {@code up} writes: the first ones, then the workers; removed ones too.
   */
  public List<Place> ownPlaces() {
    Stream<Place> workers =
        later.workers().entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(it -> worker(it.getKey(), it.getValue()));
    return Stream.concat(firstPlaces().stream(), workers).toList();
  }

  private Place worker(String name, int number) {
    return new Place(name, data.resolve(name), Place.of(data, basePort, number).ports());
  }

  /** Its {@link #places} without the workers. */
  public List<Place> voters() {
    return places().stream().filter(place -> !isWorker(place.name())).toList();
  }

  public boolean isWorker(String name) {
    return later.workers().containsKey(name);
  }

  /**
   * The same cluster with so many workers. New ones take the next names and ports that no node of
   * the folder has had.
   */
  public ClusterFile withWorkers(int count) {
    int now = places().size() - voters().size();
    if (count < now) {
      throw CommandFailure.usage(
          count < 0
              ? "--workers must be 0 or more, not " + count
              : "--workers %s is less than the %s that the cluster has: `troupe members remove NAME` retires one"
                  .formatted(count, now));
    }
    LaterNodes more = later;
    int number = later.workers().values().stream().reduce(nodes, Math::max);
    for (int serial = 1; now < count; serial++) {
      String name = "w" + serial;
      if (!isWorker(name) && later.added().stream().noneMatch(it -> it.name().equals(name))) {
        number = nextFree(number);
        more = more.worker(name, number);
        now++;
      }
    }
    return with(more);
  }

  private int nextFree(int after) {
    for (int number = after + 1; basePort + Place.PORTS_A_NODE * (number + 1) <= 65_536; number++) {
      Collection<Integer> ports = Place.of(data, basePort, number).allPorts().values();
      if (later.added().stream()
          .allMatch(it -> Collections.disjoint(it.allPorts().values(), ports))) {
        return number;
      }
    }
    throw CommandFailure.usage(
        "--workers: the ports above "
            + basePort
            + " are too few; ask for fewer workers, or use a lower --base-port");
  }

  /** The same cluster with other nodes added or removed. */
  public ClusterFile with(LaterNodes nodesNow) {
    return new ClusterFile(data, nodes, basePort, passwordFile, javaOptions, nodesNow);
  }

  /** What an earlier {@code up} wrote, if there was one. */
  public static Optional<ClusterFile> read(Path data) {
    Path file = data.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = JsonTrees.read(Files.readString(file));
      if (!json.path("nodes").isInt() || !json.path("basePort").isInt()) {
        throw new IOException("'nodes' or 'basePort' is not a number");
      }
      Optional<Path> password =
          Optional.ofNullable(json.path("passwordFile").textValue()).map(Path::of);
      return Optional.of(
          new ClusterFile(
              data,
              json.path("nodes").intValue(),
              json.path("basePort").intValue(),
              password,
              Optional.ofNullable(json.path("javaOptions").textValue()),
              LaterNodes.read(json)));
    } catch (IOException e) {
      throw CommandFailure.failed("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Writes it into the folder, for later commands. */
  public void write() {
    ObjectNode json = Json.MAPPER.createObjectNode().put("nodes", nodes).put("basePort", basePort);
    passwordFile.ifPresent(path -> json.put("passwordFile", path.toString()));
    javaOptions.ifPresent(options -> json.put("javaOptions", options));
    later.write(json);
    try {
      Disk.replace(data.resolve(FILE), json.toPrettyString() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
