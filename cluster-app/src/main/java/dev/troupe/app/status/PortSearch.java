package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.net.peer.AllowedAccounts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What is found at the HTTP ports that follow from a base port. They are asked once: nodes that are
 * frozen make that take {@link StatusClient#FIRST_LIMIT}.
 */
public final class PortSearch {

  private final int basePort;
  private final List<Place> asked;
  private final List<Optional<JsonNode>> answers;

  /** Asks at the ports of each node that a cluster may have. */
  public PortSearch(int basePort) {
    this.basePort = basePort;
    this.asked =
        IntStream.rangeClosed(1, ClusterFile.MAX_NODES)
            .mapToObj(i -> Place.of(Path.of(""), basePort, i)) // their folders are not known
            .toList();
    this.answers = new StatusClient().askPorts(asked.stream().map(Place::http).toList());
  }

  /** Ends the command if another account has answered. */
  public void requireAccounts(AllowedAccounts trusted) {
    for (int i = 0; i < asked.size(); i++) {
      int port = asked.get(i).http();
      if (answers.get(i).isPresent() && !trusted.listenAt(port)) {
        throw new CommandFailure(
            ExitCode.NOBODY,
            "the node at port %s runs under another account; if you trust it, give --base-port %s"
                .formatted(port, basePort));
      }
    }
  }

  /** Where was asked. */
  public int basePort() {
    return basePort;
  }

  /**
   * The nodes that have the ports and names of a cluster that {@code up} has made. An answering one
   * names its folder, and that has the rest; where the folder has no cluster, those who answer and
   * those of the other places whom they name are all there is.
   */
  public Optional<KnownCluster> cluster() {
    return IntStream.range(0, asked.size())
        .filter(i -> answer(i).isPresent())
        .boxed()
        .findFirst()
        .map(i -> cluster(answer(i).orElseThrow()));
  }

  private KnownCluster cluster(JsonNode first) {
    Path folder = folder(first);
    return ClusterFile.read(folder)
        .filter(file -> file.basePort() == basePort)
        .map(KnownCluster::of)
        .orElseGet(() -> withoutFile(folder, first));
  }

  private KnownCluster withoutFile(Path folder, JsonNode first) {
    KnownCluster told = NodeFile.cluster(first);
    Set<String> addresses = new TreeSet<>();
    OtherNodes.addresses(first).forEach(addresses::add);
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < asked.size(); i++) {
      Place place = asked.get(i);
      Optional<JsonNode> answer = answer(i);
      boolean named = isNamed(place, addresses);
      if (answer.filter(json -> named || folder(json).equals(folder)).isPresent()) {
        places.add(NodeFile.place(answer.get()));
      } else if (named) {
        places.add(place.in(folder.resolve(place.name())));
      }
    }
    return places.size() == 1 ? told : new KnownCluster(folder, places, told.passwordFile());
  }

  /**
   * The node that has the first ports, whatever its name: on a machine of its own each node has
   * them. Not one that {@code up} has started, whose cluster has another base port.
   */
  public Optional<KnownCluster> alone() {
    return answers
        .get(0)
        .filter(json -> ClusterFile.read(folder(json)).isEmpty())
        .map(NodeFile::cluster);
  }

  /** What a node says that has the name of its place; another one has a higher base port. */
  private Optional<JsonNode> answer(int i) {
    String name = asked.get(i).name();
    return answers.get(i).filter(json -> name.equals(json.path("name").textValue()));
  }

  /** The cluster's folder, if the node's own is in it, under its name; else that of the node. */
  private static Path folder(JsonNode status) {
    Path data = Path.of(status.path("data").textValue());
    return data.endsWith(status.path("name").textValue()) ? data.getParent() : data;
  }

  private static boolean isNamed(Place place, Set<String> addresses) {
    return addresses.stream().anyMatch(it -> it.endsWith("@127.0.0.1:" + place.cluster()));
  }

  /**
   * The HTTP ports at which nobody answered though something holds them and the cluster's ports
   * beside them: very likely nodes that are frozen, or are just starting.
   */
  public List<Integer> silent() {
    return IntStream.range(0, asked.size())
        .filter(i -> answers.get(i).isEmpty())
        .mapToObj(asked::get)
        .filter(PortSearch::isTaken)
        .map(Place::http)
        .toList();
  }

  private static boolean isTaken(Place place) {
    return IntStream.of(place.http(), place.cluster())
        .noneMatch(port -> Ports.isFree("127.0.0.1", port));
  }
}
