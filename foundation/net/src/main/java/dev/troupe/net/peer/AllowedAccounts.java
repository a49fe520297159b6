package dev.troupe.net.peer;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.tls.Complaints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * The accounts of this machine that a port admits without a login: the process' own, root, who can
 * read its files anyway, and those of the setting. Other machines pass, since each port has its own
 * rules for them.
 */
@InternalApi
public record AllowedAccounts(boolean all, Set<Long> uids) {
  public static final String SETTING = "troupe.allowed-accounts";

  /** The default. */
  public static final AllowedAccounts OWN = new AllowedAccounts(false, Set.of());

  /** For a port that checks its clients in another way. */
  public static final AllowedAccounts ALL = new AllowedAccounts(true, Set.of());

  private static final Complaints COMPLAINTS = new Complaints();

  /**
   * Reads the setting, and starts no logging. A {@link ConfigException} names an unknown account.
   */
  public static AllowedAccounts of(Config whole) {
    return of(namesIn(whole));
  }

  /** The setting as it is written. */
  public static List<String> namesIn(Config whole) {
    return whole.hasPath(SETTING) ? whole.getStringList(SETTING) : List.of();
  }

  /** Looks the setting's names up. */
  public static AllowedAccounts of(List<String> names) {
    return names.contains("*")
        ? ALL
        : new AllowedAccounts(
            false,
            names.stream().map(AllowedAccounts::uidOf).collect(Collectors.toUnmodifiableSet()));
  }

  private static long uidOf(String name) {
    try {
      // The JDK shows an account's uid only as the hash code of its principal.
      return name.matches("[0-9]{1,10}")
          ? Long.parseLong(name)
          : Integer.toUnsignedLong(
              FileSystems.getDefault()
                  .getUserPrincipalLookupService()
                  .lookupPrincipalByName(name)
                  .hashCode());
    } catch (IOException e) {
      throw new ConfigException.BadValue(SETTING, "this machine has no account " + name, e);
    }
  }

  /**
   * Why the client of an accepted connection is turned away, if it is; see {@link Peers#client}.
   */
  public Optional<String> refusalOfClient(SocketAddress local, SocketAddress remote) {
    return all ? Optional.empty() : refusalOf(Peers.client(local, remote));
  }

  /** Checks the client of an accepted connection, and logs a refusal. */
  public boolean admits(SocketAddress local, SocketAddress remote, String port) {
    Optional<String> refusal = refusalOfClient(local, remote);
    refusal.ifPresent(why -> log(port, why));
    return refusal.isEmpty();
  }

  /** Checks the server of a connection that this process has opened, and logs a refusal. */
  public boolean trusts(SocketAddress local, SocketAddress remote, String port) {
    if (all) {
      return true;
    }
    Peer server = Peers.server(local, remote);
    Optional<String> refusal = refusalOf(server);
    if (refusal.isPresent() && !Peers.isGone(server) && COMPLAINTS.may("" + remote)) {
      LoggerFactory.getLogger(AllowedAccounts.class)
          .warn("nothing is sent to the {} port at {}: {}", port, remote, refusal.get());
    }
    return refusal.isEmpty();
  }

  /** For a client that cannot show its socket: whether one of them listens at 127.0.0.1 now. */
  public boolean listenAt(int port) {
    return all || refusalOf(Peers.listener(new InetSocketAddress(loopback(), port))).isEmpty();
  }

  private static InetAddress loopback() {
    try {
      return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are an address", e);
    }
  }

  /** Logs that the port has turned somebody away, at most once a minute for each cause. */
  public static void log(String port, String refusal) {
    if (COMPLAINTS.may(port + refusal)) {
      LoggerFactory.getLogger(AllowedAccounts.class)
          .warn("the {} port turned a connection away: {}", port, refusal);
    }
  }

  private Optional<String> refusalOf(Peer peer) {
    if (peer instanceof Peer.Unknown unknown) {
      return Optional.of(
          "the peer's account is unknown, since %s; %s = [\"*\"] admits all accounts"
              .formatted(unknown.why(), SETTING));
    }
    if (peer instanceof Peer.Account account && !includes(account.uid())) {
      return Optional.of(
          "uid %s is not admitted by this process of uid %s; use its account, or list yours in its %s"
              .formatted(account.uid(), Peers.OWN_UID, SETTING));
    }
    return Optional.empty();
  }

  private boolean includes(long uid) {
    return uid == Peers.OWN_UID || uid == 0 || uids.contains(uid);
  }
}
