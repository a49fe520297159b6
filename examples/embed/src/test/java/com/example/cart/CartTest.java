package com.example.cart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both configurations as they are shipped, but on free ports. */
@Timeout(300)
class CartTest {
  @TempDir Path dir;

  @Test
  void localCartOutlivesItsProcess() throws Exception {
    Map<String, Integer> cart;
    try (Node node = new Node(dir, List.of())) {
      cart = fill(List.of(node));
      assertEquals(400, node.send("PUT", "ada/tea/-1").statusCode());
    }
    try (Node restarted = new Node(dir, List.of())) {
      assertEquals(cart, restarted.cart("GET", "ada"));
      assertEquals(Map.of(), restarted.cart("GET", "bob"));
    }
  }

  @Test
  void replicatedCartOutlivesTheLeader() throws Exception {
    List<Integer> ports = freePorts();
    try (Node n1 = member(1, ports);
        Node n2 = member(2, ports);
        Node n3 = member(3, ports)) {
      List<Node> nodes = new ArrayList<>(List.of(n1, n2, n3));
      Map<String, Integer> cart = fill(nodes);
      Node leader = Collections.max(nodes, Comparator.comparingLong(Node::termLed));
      assertTrue(leader.termLed() > 0, "no node has logged that it leads");
      nodes.remove(leader);
      cart.put("tea", 2);
      assertEquals(cart, leader.cart("PUT", "ada/tea/2"));

      long killed = System.nanoTime();
      leader.kill();
      assertEquals(cart, nodes.get(0).cart("GET", "ada"));
      System.out.printf(
          Locale.ROOT,
          "Cart of %d items intact on another node %.2f s after SIGKILL of the leader%n",
          cart.size(),
          (System.nanoTime() - killed) / 1e9);

      cart.remove("tea");
      assertEquals(cart, nodes.get(1).cart("PUT", "ada/tea/0"));
      assertEquals(cart, nodes.get(0).cart("GET", "ada"));
    }
  }

  /** Writes through each node in turn, past a snapshot. Every node must show each write at once. */
  private static Map<String, Integer> fill(List<Node> nodes) throws Exception {
    for (Node node : nodes) {
      node.awaitStart();
    }
    Map<String, Integer> cart = new HashMap<>();
    for (int i = 1; i <= ShoppingCart.SNAPSHOT_EVERY + 4; i++) {
      cart.put("item" + i, i);
      assertEquals(cart, nodes.get(i % nodes.size()).cart("PUT", "ada/item" + i + "/" + i));
      for (Node node : nodes) {
        assertEquals(cart, node.cart("GET", "ada"));
      }
    }
    return cart;
  }

  private Node member(int number, List<Integer> ports) throws IOException {
    return new Node(
        dir,
        List.of(
            "-Dconfig.resource=replicated.conf",
            "-Dnode=" + number,
            "-Dpekko.remote.artery.canonical.port=" + ports.get(number - 1),
            "-Dtroupe.replicated.members.n1=127.0.0.1:" + ports.get(0),
            "-Dtroupe.replicated.members.n2=127.0.0.1:" + ports.get(1),
            "-Dtroupe.replicated.members.n3=127.0.0.1:" + ports.get(2)));
  }

  /** Below the ephemeral range, where a node's other sockets could take them first. */
  private static List<Integer> freePorts() throws IOException {
    List<Integer> ports = new ArrayList<>();
    for (int port = 17351; ports.size() < 3; port++) {
      if (isFree(port)) {
        ports.add(port);
      }
    }
    return ports;
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (BindException taken) {
      return false;
    }
  }
}
