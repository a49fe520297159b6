package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.FoundPlace;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Ten ports in a row for a node without a vote whose file names none. The node binds the last of
 * them, without listening, for as long as it lives. So two nodes that start at the same moment get
 * different ones.
 *
 * @param config the node's configuration with these ports
 */
public record PortClaim(Config config, Optional<Socket> claim) implements AutoCloseable {
  private static final String PORTS = NodeSettings.SECTION + ".ports.";

  /** Leaves the ports of all voters that {@code up} can make free, also of stopped ones. */
  private static final int BEYOND_VOTERS = Place.PORTS_A_NODE * (NodeSettings.MAX_MEMBERS + 1);

  /** Claims nothing for a voter, nor for a node whose file names a port. */
  public static PortClaim of(Config config, NodeSettings settings) throws IOException {
    if (settings.votes() || DeclaredPort.FIXED.stream().anyMatch(port -> isNamed(config, port))) {
      return new PortClaim(config, Optional.empty());
    }
    for (int first : candidates(config, settings).toArray()) {
      Optional<Socket> claim = claim(first, settings.bindHost());
      if (claim.isPresent()) {
        Config with = config;
        for (DeclaredPort port : DeclaredPort.FIXED) {
          int number = port.at(first, 0);
          with = with.withValue(PORTS + port.name(), ConfigValueFactory.fromAnyRef(number));
        }
        return new PortClaim(with, claim);
      }
    }
    throw new IOException("no ten ports in a row are free at " + settings.bindHost());
  }

  private static boolean isNamed(Config config, DeclaredPort port) {
    return !"reference.conf".equals(config.getValue(PORTS + port.name()).origin().resource());
  }

  /** Those of its last start; the usual ones, unless voters share its machine; then higher ones. */
  private static IntStream candidates(Config config, NodeSettings settings) {
    Config before = FoundPlace.read(settings.data());
    IntStream last =
        before.hasPath("ports.redis")
            ? IntStream.of(before.getInt("ports.redis"))
            : IntStream.empty();
    String host = settings.self().host();
    Optional<Seeds.Seed> neighbour =
        Seeds.read(new SettingsReader(config)).listed().stream()
            .filter(seed -> host.equals(Place.LOOPBACK) || host.equals(seed.host()))
            .findFirst();
    int usual = DeclaredPort.REDIS.beside(neighbour.map(Seeds.Seed::port).orElse(Seeds.USUAL_PORT));
    boolean shares = neighbour.isPresent() || host.equals(Place.LOOPBACK);
    IntStream higher =
        IntStream.iterate(
            usual + BEYOND_VOTERS,
            first -> first + Place.PORTS_A_NODE <= 65_536,
            first -> first + Place.PORTS_A_NODE);
    return IntStream.concat(
        IntStream.concat(last, shares ? IntStream.empty() : IntStream.of(usual)), higher);
  }

  private static Optional<Socket> claim(int first, String host) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setReuseAddress(false);
      socket.bind(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), first + Place.PORTS_A_NODE - 1));
      // The claim is the usual memcached port, so a node with that role takes another one.
      if (DeclaredPort.all().stream()
          .map(port -> port.at(first, 0))
          .filter(port -> port < socket.getLocalPort())
          .allMatch(port -> Ports.isFree(host, port) && Ports.isFree(Place.LOOPBACK, port))) {
        return Optional.of(socket);
      }
    } catch (IOException | IllegalArgumentException taken) {
      // The next ten may be free.
    }
    socket.close();
    return Optional.empty();
  }

  /** Tells the commands where a node without a vote is. Call it once the log is open. */
  public static void note(NodeSettings node) {
    try {
      if (!node.votes()) {
        FoundPlace.write(
            node.data(), node.self().host(), node.redisPort(), node.httpPort(), node.clusterPort());
      }
    } catch (IOException e) { // a full disk ends no start
      LoggerFactory.getLogger(PortClaim.class).warn("cannot note the ports in {}", node.data(), e);
    }
  }

  @Override
  public void close() throws IOException {
    if (claim.isPresent()) {
      claim.get().close();
    }
  }
}
