package dev.troupe.app.place;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Which ports are free. */
public final class Ports {

  /** Where nodes listen for HTTP, whatever their other ports listen at. */
  public static final String HTTP_HOST = "127.0.0.1";

  private static final int FIRST_FREE_BASE = 10_000;

  /** A node's last ports lie 10,000 higher, and Linux hands out those from 32,768. */
  private static final int LAST_FREE_BASE = 22_600;

  private static final int PLACES = (LAST_FREE_BASE - FIRST_FREE_BASE) / Place.PORTS_A_NODE;

  /** Processes that start one after the other have pids one after the other. */
  private static final long SPREAD = 389;

  /** How many nodes' ports were looked for: two searches of one process never meet. */
  private static final AtomicInteger SOUGHT = new AtomicInteger();

  private Ports() {}

  /** True if a server could listen there now. */
  public static boolean isFree(String host, int port) {
    // A probe that listened would keep the server out for as long as a child process, which another
    // thread is just starting, has a copy of the socket.
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The first port of a node that something else holds, as a message that names port and key; but
   * for those that move.
   *
   * @param host where the node's Redis and cluster ports listen; HTTP always does on loopback
   */
  public static Optional<String> firstTaken(String host, Place place) {
    return DeclaredPort.FIXED.stream()
        .filter(port -> place.ports().containsKey(port.name()))
        .filter(
            port ->
                !isFree(port.equals(DeclaredPort.HTTP) ? HTTP_HOST : host, place.port(port.name())))
        .findFirst()
        .map(
            port ->
                "port %s (troupe.node.ports.%s of %s) is in use by something else"
                    .formatted(place.port(port.name()), port.name(), place.name()));
  }

  /**
   * A base port with room for so many nodes, all their ports free just now. Below the ports that
   * systems hand out by themselves; each search begins at a place of its own, so that two of
   * different processes at the same time hardly meet.
   */
  public static int freeBase(int nodes) {
    for (int tried = 0; tried < PLACES; tried += nodes) {
      long place = ProcessHandle.current().pid() * SPREAD + SOUGHT.getAndAdd(nodes);
      int base = FIRST_FREE_BASE + (int) (place % PLACES) * Place.PORTS_A_NODE;
      if (allFree(base, nodes)) {
        return base;
      }
    }
    throw new IllegalStateException("no free ports from " + FIRST_FREE_BASE);
  }

  private static boolean allFree(int base, int nodes) {
    for (int i = 1; i <= nodes; i++) {
      for (DeclaredPort port : DeclaredPort.all()) {
        if (!isFree("127.0.0.1", port.at(base, i))) {
          return false;
        }
      }
    }
    return true;
  }

  /** A host as it stands before a port: an IPv6 address has brackets. */
  public static String inAddress(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }
}
