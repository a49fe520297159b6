package dev.troupe.app.login;

import dev.troupe.app.place.Place;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.tls.ClientTls;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Forwards a port of loopback to a node's admin port, so that a browser needs no certificate. It
 * adds no login: the node asks the browser for one.
 */
public final class AdminTunnel implements Closeable {
  private static final int MAX_CONNECTIONS = 32;

  /** Longer than a node keeps an idle connection. */
  private static final Duration SILENCE = Duration.ofSeconds(90);

  private final List<Place> nodes;
  private final AllowedAccounts accounts;
  private final Consumer<String> warn;
  private final ServerSocket server;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
  private volatile int current;

  /** Listens at the port, or at any free one for 0. */
  public AdminTunnel(List<Place> nodes, int port, AllowedAccounts accounts, Consumer<String> warn)
      throws IOException {
    this.nodes = nodes;
    this.accounts = accounts;
    this.warn = warn;
    this.server = new ServerSocket(port, 0, InetAddress.getAllByName(Place.LOOPBACK)[0]);
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Forwards until it is closed. */
  public void run() throws IOException {
    while (!server.isClosed()) {
      connections.acquireUninterruptibly();
      Socket browser = server.accept();
      StatusClient.ASKING.execute(() -> forward(browser));
    }
  }

  private void forward(Socket browser) {
    try (browser;
        Socket node = connect(browser)) {
      node.setSoTimeout((int) SILENCE.toMillis());
      StatusClient.ASKING.execute(() -> copy(browser, node));
      copy(node, browser);
    } catch (IOException e) {
      warn.accept("troupe: " + e.getMessage());
    } finally {
      connections.release();
    }
  }

  /** Stays with a node for as long as it answers. */
  private Socket connect(Socket browser) throws IOException {
    if (accounts
        .refusalOfClient(browser.getLocalSocketAddress(), browser.getRemoteSocketAddress())
        .isPresent()) {
      throw new IOException(
          "turned away a connection that is not this account's; --open admits all");
    }
    List<String> reasons = new ArrayList<>();
    int first = current;
    for (int i = 0; i < nodes.size(); i++) {
      int next = (first + i) % nodes.size();
      Place node = nodes.get(next);
      RemoteAccess access = node.remote().orElseThrow();
      try {
        Socket socket =
            ClientTls.of(access.tls())
                .connect(node.host(), access.port(), StatusClient.LIMIT, StatusClient.FIRST_LIMIT);
        current = next;
        return socket;
      } catch (IOException e) {
        reasons.add(NodeRoutes.address(node) + ": " + e.getMessage());
      }
    }
    throw new IOException("no node answers at its admin port: " + String.join("; ", reasons));
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The browser shows a broken answer, and connects again.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
