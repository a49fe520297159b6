package dev.troupe.app.node.settings;

import dev.troupe.app.place.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a node without a vote first asks for its cluster.
 *
 * @param listed {@code troupe.node.seeds}
 * @param service {@code troupe.node.seed-service}, which Pekko Discovery looks up
 */
public record Seeds(List<Seed> listed, Optional<String> service) {

  /** The cluster port of a seed that names none. */
  public static final int USUAL_PORT = 7412;

  private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]{1,5})");

  /** A voter's host and cluster port. */
  public record Seed(String host, int port) {

    /** Reads HOST or HOST:PORT; an IPv6 address needs brackets before a port. */
    static Optional<Seed> parse(String text) {
      Matcher both = HOST_AND_PORT.matcher(text);
      Seed seed =
          both.matches()
              ? new Seed(both.group(1), Integer.parseInt(both.group(2)))
              : new Seed(text, USUAL_PORT);
      return Optional.of(seed).filter(Seed::isValid);
    }

    public boolean isValid() {
      return port >= 1 && port <= 65_535 && Member.isHost(host);
    }

    public String address() {
      return new Member("", host, port, 0).address();
    }

    /** This machine's address on the route to the seed. Connecting a UDP socket sends nothing. */
    private Optional<InetAddress> reachedFrom() {
      try (DatagramSocket socket = new DatagramSocket()) {
        socket.connect(InetAddress.getByName(host), port);
        return Optional.of(socket.getLocalAddress()).filter(own -> !own.isAnyLocalAddress());
      } catch (IOException | UncheckedIOException unknownOrNoRoute) {
        return Optional.empty();
      }
    }
  }

  public static Seeds read(SettingsReader in) {
    List<Seed> listed = in.texts("seeds").stream().map(Seeds::seed).toList();
    return new Seeds(listed, in.optionalText("seed-service"));
  }

  private static Seed seed(String text) {
    return Seed.parse(text)
        .orElseThrow(
            () ->
                new BadSetting(
                    NodeSettings.SECTION + ".seeds",
                    "'%s' is neither HOST nor HOST:PORT; a host %s".formatted(text, Member.HOSTS)));
  }

  /** All of them on one line. */
  public String words() {
    return Stream.concat(listed.stream().map(Seed::address), service.stream())
        .collect(Collectors.joining(" "));
  }

  boolean isEmpty() {
    return listed.isEmpty() && service.isEmpty();
  }

  /**
   * The address under which the others reach this node: the one on the route to the seeds, or else
   * the machine's only one.
   *
   * @param hasTls without it the node cannot leave loopback
   * @throws BadSetting if there are several
   */
  String ownHost(boolean hasTls) {
    SortedSet<String> hosts = new TreeSet<>();
    listed.forEach(seed -> seed.reachedFrom().ifPresent(own -> hosts.add(text(own))));
    if (hosts.isEmpty() && hasTls) {
      hosts.addAll(machineAddresses());
    }
    if (hosts.size() > 1) {
      throw new BadSetting(
          NodeSettings.SECTION + ".host", "must name this node's address, one of " + hosts);
    }
    return hosts.isEmpty() ? Place.LOOPBACK : hosts.first();
  }

  /** Those of IPv4 if it has any, as many machines have an IPv6 address beside their usual one. */
  private static List<String> machineAddresses() {
    try {
      List<InetAddress> all =
          Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
              .flatMap(NetworkInterface::inetAddresses)
              .filter(own -> !own.isLoopbackAddress() && !own.isLinkLocalAddress())
              .toList();
      List<InetAddress> four = all.stream().filter(Inet4Address.class::isInstance).toList();
      return (four.isEmpty() ? all : four).stream().map(Seeds::text).toList();
    } catch (SocketException e) {
      throw new BadSetting(NodeSettings.SECTION + ".host", "is required here: " + e.getMessage());
    }
  }

  private static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }
}
