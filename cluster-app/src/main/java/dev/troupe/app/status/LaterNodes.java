package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.place.Place;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How the nodes of a cluster of {@code up} differ from those that it was made with.
 *
 * @param added nodes of this machine that somebody has started by hand and added
 * @param removed names of those that were removed
 * @param workers the nodes without a vote that {@code up} has made, removed ones too: for each name
 *     the number from which {@link Place#of} counts its ports
 */
public record LaterNodes(
    List<Place> added, SortedSet<String> removed, SortedMap<String, Integer> workers) {

  /** None has come or gone. */
  public static final LaterNodes NONE = new LaterNodes(List.of(), new TreeSet<>(), new TreeMap<>());

  private static final String ADDED = "added";
  private static final String REMOVED = "removed";
  private static final String WORKERS = "workers";

  /** Keeps them as they are now. */
  public LaterNodes {
    added = List.copyOf(added);
    removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
    workers = Collections.unmodifiableSortedMap(new TreeMap<>(workers));
  }

  /** With a further worker. */
  LaterNodes worker(String name, int number) {
    SortedMap<String, Integer> more = new TreeMap<>(workers);
    more.put(name, number);
    return new LaterNodes(added, removed, more);
  }

  /** With a node that is in the cluster now. */
  public LaterNodes add(Place place) {
    List<Place> places = new ArrayList<>(without(place.name()).added);
    places.add(place);
    return new LaterNodes(places, removed, workers).back(place.name());
  }

  /** With one of the first nodes that is in the cluster again. */
  public LaterNodes back(String name) {
    SortedSet<String> gone = new TreeSet<>(removed);
    gone.remove(name);
    return new LaterNodes(added, gone, workers);
  }

  /** Without an added node, which has left. */
  public LaterNodes without(String name) {
    return new LaterNodes(
        added.stream().filter(place -> !place.name().equals(name)).toList(), removed, workers);
  }

  /** Without one of the first nodes, which has left. */
  public LaterNodes remove(String name) {
    SortedSet<String> gone = new TreeSet<>(removed);
    gone.add(name);
    return new LaterNodes(without(name).added, gone, workers);
  }

  /** Without added nodes whose configuration cannot be read any more. */
  public LaterNodes startable() {
    return new LaterNodes(
        added.stream().filter(place -> Files.isReadable(place.configFile())).toList(),
        removed,
        workers);
  }

  /** The nodes of now, from the first ones. */
  List<Place> with(List<Place> first) {
    List<Place> places = new ArrayList<>(first);
    places.removeIf(
        place ->
            removed.contains(place.name())
                || added.stream().anyMatch(it -> it.name().equals(place.name())));
    places.addAll(added);
    return List.copyOf(places);
  }

  static LaterNodes read(JsonNode json) {
    List<Place> added = new ArrayList<>();
    json.path(ADDED).forEach(node -> added.add(NodeFile.place(node)));
    SortedSet<String> removed = new TreeSet<>();
    json.path(REMOVED).forEach(name -> removed.add(name.asText()));
    SortedMap<String, Integer> workers = new TreeMap<>();
    json.path(WORKERS).properties().forEach(it -> workers.put(it.getKey(), it.getValue().asInt()));
    return new LaterNodes(added, removed, workers);
  }

  void write(ObjectNode json) {
    if (!added.isEmpty()) {
      added.forEach(place -> write(place, json.withArray(ADDED).addObject()));
    }
    removed.forEach(name -> json.withArray(REMOVED).add(name));
    workers.forEach((name, number) -> json.withObjectProperty(WORKERS).put(name, number));
  }

  private static void write(Place place, ObjectNode json) {
    json.put("name", place.name())
        .put("data", place.data().toString())
        .put("host", place.host())
        .put("config", place.configFile().toString());
    place.ports().forEach(json.putObject("ports")::put);
  }
}
