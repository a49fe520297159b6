package dev.troupe.suite;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the bytes of a port that a test has chosen to a node and back, unchanged. */
final class Relay {
  private final ServerSocket listener = new ServerSocket();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final int nodePort;
  private final Runnable handshake;
  private final Thread accepting;

  /** {@code handshake} runs for each connection that is a client's, and not a four-letter word. */
  Relay(int port, int nodePort, Runnable handshake) throws IOException {
    this.nodePort = nodePort;
    this.handshake = handshake;
    listener.setReuseAddress(true);
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1024);
    accepting = run(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    while (!listener.isClosed()) {
      Socket client = null;
      try {
        client = keep(listener.accept());
        join(client, keep(new Socket(InetAddress.getLoopbackAddress(), nodePort)));
      } catch (IOException closedOrRefused) {
        drop(client);
      }
    }
  }

  private Socket keep(Socket socket) throws IOException {
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private void join(Socket client, Socket node) {
    run(
        () -> {
          try {
            int first = client.getInputStream().read();
            if (first == 0) { // of a length
              handshake.run();
            }
            if (first >= 0) {
              node.getOutputStream().write(first);
              client.getInputStream().transferTo(node.getOutputStream());
            }
            node.shutdownOutput(); // the answer to a word is still to come
          } catch (IOException broken) {
            drop(node);
          }
        });
    run(
        () -> {
          try {
            node.getInputStream().transferTo(client.getOutputStream());
          } catch (IOException broken) {
            return;
          } finally {
            drop(client);
            drop(node);
          }
        });
  }

  /** The port is free again, and all its connections have ended, when this returns. */
  void close() {
    try {
      listener.close();
      accepting.join();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    sockets.forEach(this::drop);
  }

  private void drop(Socket socket) {
    try (socket) {
      if (socket != null) {
        sockets.remove(socket);
      }
    } catch (IOException closedAnyway) {
      return;
    }
  }

  private static Thread run(Runnable task) {
    Thread thread = new Thread(task, "relay");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
