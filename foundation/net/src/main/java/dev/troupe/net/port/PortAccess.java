package dev.troupe.net.port;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.IpNetworks;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.tls.PemFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says where a client port listens, and whom it takes. What the port's own section leaves empty
 * comes from {@code troupe.clients}. Reading it starts no logging, which a node sets up later.
 *
 * @param tlsRequired whether clients on other machines must speak TLS
 */
public record PortAccess(
    String section,
    String host,
    IpNetworks networks,
    AllowedAccounts accounts,
    Optional<PemFiles> tls,
    boolean tlsRequired,
    boolean loginRequired,
    int maxConnections) {

  /** The section of the defaults. */
  public static final String DEFAULTS = "troupe.clients";

  /** Reads the keys that the section has; a {@link ConfigException} names a wrong one. */
  public static PortAccess of(Config whole, String section) {
    CheckedConfig own = new CheckedConfig(whole, section);
    CheckedConfig all = new CheckedConfig(whole, DEFAULTS);
    Function<String, CheckedConfig> with = key -> own.has(key) ? own : all;
    boolean login = all.isOn("login-required");
    if (all.has("host")
        && !addressOf(DEFAULTS, all.text("host")).isLoopbackAddress()
        && !(login && all.has("certificate"))) {
      throw all.bad("host", "is beyond loopback, which demands certificate and login-required");
    }
    CheckedConfig pem = own.has("certificate") || own.has("key") ? own : all;
    Optional<Path> ca = own.file("client-ca");
    if (pem.has("certificate") != pem.has("key")) {
      throw pem.bad("certificate", "must be set together with key");
    }
    Optional<PemFiles> tls =
        pem.file("certificate").map(it -> new PemFiles(it, pem.file("key").orElseThrow(), ca));
    return new PortAccess(
        section,
        with.apply("host").has("host") ? with.apply("host").text("host") : "127.0.0.1",
        with.apply("allowed-networks").networks("allowed-networks"),
        AllowedAccounts.of(whole),
        tls,
        tls.isPresent() && with.apply("tls-required").isOn("tls-required"),
        login,
        own.has("max-connections")
            ? own.count("max-connections", 1, Integer.MAX_VALUE)
            : Integer.MAX_VALUE);
  }

  /** For a port that takes nothing from {@code troupe.clients}. */
  public static PortAccess plain(String section, List<String> accounts) {
    return of(ConfigFactory.parseMap(Map.of(AllowedAccounts.SETTING, accounts)), section);
  }

  /** The same for a port whose owner gives these in code. */
  public PortAccess with(String host, IpNetworks networks, int maxConnections) {
    return new PortAccess(
        section,
        host,
        networks.isEmpty() ? this.networks : networks,
        accounts,
        tls,
        tlsRequired,
        loginRequired,
        maxConnections);
  }

  /** The same at another host. */
  public PortAccess at(String other) {
    return with(other, networks, maxConnections);
  }

  /** The same with another certificate, or with none. */
  public PortAccess showing(Optional<PemFiles> other) {
    return new PortAccess(
        section, host, networks, accounts, other, tlsRequired, loginRequired, maxConnections);
  }

  /**
   * Why a new connection's client gets nothing without a login: it is another account of this
   * machine. Listing its address admits it, but a listed network does not open a port on loopback.
   */
  public Optional<String> stranger(SocketAddress local, SocketAddress remote) {
    boolean listed =
        local instanceof InetSocketAddress own
            && remote instanceof InetSocketAddress client
            && own.getAddress().isLoopbackAddress() == client.getAddress().isLoopbackAddress()
            && networks.contain(client.getAddress());
    return listed ? Optional.empty() : accounts.refusalOfClient(local, remote);
  }

  /** A new count for one port. */
  public ConnectionLimit newLimit() {
    return new ConnectionLimit(section + ".max-connections", maxConnections);
  }

  /** Looks the host up. */
  public InetAddress address() {
    return addressOf(section, host);
  }

  private static InetAddress addressOf(String section, String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new ConfigException.BadValue(section + ".host", "is unknown: " + host, e);
    }
  }

  /** Throws if the port would leave loopback without its protection. */
  public void demandBeyondLoopback(boolean isProtected, String protection) {
    if (!address().isLoopbackAddress() && !isProtected) {
      throw new ConfigException.BadValue(
          section + ".host", "is beyond loopback, which demands " + protection);
    }
  }

  /** Reads the certificate and its key, if the port has them. */
  public Optional<ClientPortTls> openTls(String name) throws BadTlsFile {
    return tls.isEmpty()
        ? Optional.empty()
        : Optional.of(ClientPortTls.askingForCertificates(name, tls.get(), tlsRequired));
  }
}
