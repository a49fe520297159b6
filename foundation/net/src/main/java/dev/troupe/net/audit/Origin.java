package dev.troupe.net.audit;

import dev.troupe.net.users.Login;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;
import java.util.Optional;

/**
 * Who has asked for something, and from where.
 *
 * @param user the user's id; empty if nobody has logged in by name
 * @param via the port, in lower case
 * @param from the client's IP address; empty if the port does not tell it
 */
public record Origin(String user, String via, String from) {

  /** A command under the node's own account, at a socket in the node's folder. */
  public static final Origin SOCKET = new Origin("_node", "socket", "localhost");

  public Origin {
    via = via.toLowerCase(Locale.ROOT);
  }

  /** Takes null for an unknown address. */
  public static Origin of(Optional<Login> user, String via, SocketAddress client) {
    return new Origin(user.map(Login::id).orElse(""), via, host(client));
  }

  /** The text of {@link #from}. */
  public static String host(SocketAddress client) {
    return client instanceof InetSocketAddress ip && !ip.isUnresolved()
        ? ip.getAddress().getHostAddress()
        : "";
  }
}
