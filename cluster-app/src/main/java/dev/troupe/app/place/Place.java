package dev.troupe.app.place;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Where one node lives.
 *
 * @param name of the node; those that {@code up} makes are {@code n1} to {@code nN}
 * @param data the node's own folder
 * @param ports where it is known to listen, by the ports' names; see {@link #port}
 * @param host where it listens, but for HTTP, which is always on its machine's loopback
 * @param configFile what it is started with
 * @param remote present if the command reaches it from another machine; folder and file are then
 *     the administrator's
 */
public record Place(
    String name,
    Path data,
    Map<String, Integer> ports,
    String host,
    Path configFile,
    Optional<RemoteAccess> remote) {

  /** Of nodes that {@code up} starts. */
  public static final String LOOPBACK = "127.0.0.1";

  /** Part of the contract: node i listens at base + 10 i, and the next ports. */
  public static final int PORTS_A_NODE = 10;

  public Place {
    ports = Map.copyOf(ports);
  }

  /** A node whose HTTP port a command asks on loopback. */
  public Place(String name, Path data, Map<String, Integer> ports, String host, Path configFile) {
    this(name, data, ports, host, configFile, Optional.empty());
  }

  /** A node on loopback that is started as {@code up} does it. */
  public Place(String name, Path data, Map<String, Integer> ports) {
    this(name, data, ports, LOOPBACK, data.resolve("node.conf"));
  }

  /** A node whose other ports are where they usually are, behind the cluster's port. */
  public Place(String name, Path data, int redis, int http, int cluster) {
    this(name, data, Map.of("redis", redis, "http", http, "cluster", cluster));
  }

  /** The place of node {@code i}, counted from 1. */
  public static Place of(Path clusterData, int basePort, int i) {
    return new Place(
        "n" + i,
        clusterData.resolve("n" + i),
        DeclaredPort.REDIS.at(basePort, i),
        DeclaredPort.HTTP.at(basePort, i),
        DeclaredPort.CLUSTER.at(basePort, i));
  }

  /** The same node, in another folder. */
  public Place in(Path folder) {
    return new Place(name, folder, ports);
  }

  /** The number of a port: the known one, or else the usual one beside the cluster's. */
  public int port(String port) {
    return ports.containsKey(port) ? ports.get(port) : DeclaredPort.named(port).beside(cluster());
  }

  /** The same for all declared ports, in the order of their usual numbers. */
  public Map<String, Integer> allPorts() {
    Map<String, Integer> all = new LinkedHashMap<>();
    DeclaredPort.all()
        .forEach(it -> all.put(it.name(), ports.getOrDefault(it.name(), it.beside(cluster()))));
    return all;
  }

  /** Port of the Redis protocol. */
  public int redis() {
    return ports.get("redis");
  }

  /** Port of status and health. */
  public int http() {
    return ports.get("http");
  }

  /** The address of its page, for a browser on its machine. */
  public String page() {
    return "http://" + Ports.HTTP_HOST + ":" + http() + "/";
  }

  /** Port of Pekko's remoting. */
  public int cluster() {
    return ports.get("cluster");
  }

  /** Which process the node is: see {@code PidFile}. */
  public Path pidFile() {
    return data.resolve("node.pid");
  }

  /** Locked by the node for as long as it lives, so that a folder has one node at a time. */
  public Path lockFile() {
    return data.resolve("node.lock");
  }

  /** What the node's JVM itself writes before its log is open, or when it dies. */
  public Path stderrFile() {
    return data.resolve("log").resolve("stderr.log");
  }

  /** The node's log; older ones are beside it. */
  public Path logFile() {
    return data.resolve("log").resolve("node.log");
  }

  /** The ports by protocol name, as {@code status --json} shows them. */
  public ObjectNode portsJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    allPorts().forEach(json::put);
    return json;
  }
}
