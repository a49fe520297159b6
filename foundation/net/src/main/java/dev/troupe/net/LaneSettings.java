package dev.troupe.net;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Who a process is to the others; the limits stand in the configuration, under {@code troupe.net}.
 *
 * @param name by which others know the process; no two may have the same
 * @param listen where it takes connections; empty for a client, which is answered over its own
 * @param tls if connections are encrypted, and both sides prove who they are
 */
public record LaneSettings(String name, Optional<Listen> listen, Optional<Tls> tls) {

  /**
   * Where a process takes connections.
   *
   * @param bindHost the interface to listen at, {@code 0.0.0.0} for all
   * @param host by which others reach it
   * @param port 0 for any that is free
   */
  public record Listen(String bindHost, String host, int port) {}

  /**
   * PEM files for mutual TLS, the same as for Pekko's remoting.
   *
   * @param certificate of this process
   * @param key its private key, not encrypted
   * @param ca the authority that has issued the certificates of all
   */
  public record Tls(Path certificate, Path key, Path ca) {}

  /** Checks the names, which must fit into the first words of a connection. */
  public LaneSettings {
    LaneText.check("the name of a process", name);
    listen.ifPresent(at -> LaneText.check("a host", at.host()));
  }

  /** Without TLS. */
  public LaneSettings(String name, Optional<Listen> listen) {
    this(name, listen, Optional.empty());
  }

  /** A process that listens, at one host name for itself and for others. */
  public static LaneSettings server(String name, String host, int port) {
    return new LaneSettings(name, Optional.of(new Listen(host, host, port)));
  }

  /** A process that takes no connections. */
  public static LaneSettings client(String name) {
    return new LaneSettings(name, Optional.empty());
  }

  /** The same with TLS, for all connections. */
  public LaneSettings withTls(Tls files) {
    return new LaneSettings(name, listen, Optional.of(files));
  }
}
