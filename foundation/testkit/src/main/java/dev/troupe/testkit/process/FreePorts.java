package dev.troupe.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ports of the loopback interface that nobody listens on.
 *
 * <p>A port that was found is unbound until its user starts, and again while that is down. So the
 * ports come from above the range from which Linux serves connections and port 0, and none is given
 * twice. A JVM reserves a block of them by keeping the block's first port bound, which keeps other
 * JVMs that use this class out of it.
 */
public final class FreePorts {
  private static final int FIRST = 61_000;
  private static final int END = 65_400;
  private static final int BLOCK = 200;

  /** Kept until the JVM ends; the collector would close a socket that nobody refers to. */
  private static final List<Socket> RESERVATIONS = new ArrayList<>();

  private static int next = FIRST;

  private FreePorts() {}

  /**
   * Different free ports. Once the ports from 61000 to 65399 are used up the operating system
   * chooses, and may give such a port to somebody else before its user binds it.
   *
   * @throws UncheckedIOException if the system has no free ports
   */
  public static synchronized List<Integer> find(int count) {
    List<Integer> found = new ArrayList<>();
    while (found.size() < count && next < END) {
      int port = next++;
      Optional<Socket> bound = bind(port);
      if (port % BLOCK == 0) {
        bound.ifPresentOrElse(RESERVATIONS::add, () -> next = port + BLOCK);
      } else if (bound.isPresent()) {
        Sockets.close(bound.get());
        found.add(port);
      }
    }
    found.addAll(chosenByTheSystem(count - found.size()));
    return List.copyOf(found);
  }

  /** A socket that has the port without listening; empty if the port is taken. */
  private static Optional<Socket> bind(int port) {
    Socket socket = new Socket();
    try {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return Optional.of(socket);
    } catch (IOException taken) {
      Sockets.close(socket);
      return Optional.empty();
    }
  }

  private static List<Integer> chosenByTheSystem(int count) {
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return held.stream().map(ServerSocket::getLocalPort).toList();
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    } finally {
      held.forEach(Sockets::close);
    }
  }

  /** One free port. */
  public static int one() {
    return find(1).get(0);
  }
}
