package dev.troupe.net;

import dev.troupe.net.tls.Complaints;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/** The networks whose machines may connect to a port. An empty list lets all connect. */
@InternalApi
public record IpNetworks(List<IpRange> ranges) {
  /** No list. */
  public static final IpNetworks NONE = new IpNetworks(List.of());

  /** What {@link #parse} takes, for a message about a bad setting. */
  public static final String FORMS = "addresses or networks such as 10.0.0.0/8 and fd00::/8";

  private static final Complaints COMPLAINTS = new Complaints();
  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]+");

  /** Keeps the ranges as they are now. */
  public IpNetworks {
    ranges = List.copyOf(ranges);
  }

  /**
   * Reads the networks by the JDK, which looks up no name for these forms. Netty's reader would
   * start the logging, which a node sets up only after it has read its settings.
   *
   * @return empty if one of them is no network
   */
  public static Optional<IpNetworks> parse(List<String> networks) {
    List<IpRange> ranges =
        networks.stream()
            .flatMap(network -> IpRange.parse(network, IpNetworks::literal).stream())
            .toList();
    return ranges.size() == networks.size()
        ? Optional.of(new IpNetworks(ranges))
        : Optional.empty();
  }

  private static byte[] literal(String text) {
    try {
      if (IPV6.matcher(text).matches()) {
        return InetAddress.getByName("[" + text + "]").getAddress();
      }
      return IPV4.matcher(text).matches() ? InetAddress.getByName(text).getAddress() : null;
    } catch (UnknownHostException malformed) {
      return null;
    }
  }

  /** Whether there is no list. */
  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  /**
   * Whether a client may connect. The port's own machine always may, for the sake of its tools.
   *
   * @param own the address that the client has connected to
   */
  public boolean admit(InetAddress client, InetAddress own) {
    if (isEmpty() || List.of(own, NetUtil.LOCALHOST4, NetUtil.LOCALHOST6).contains(client)) {
      return true;
    }
    return contain(client);
  }

  /** Whether the list names the address. */
  public boolean contain(InetAddress client) {
    IpRange address = IpRange.of(client.getAddress());
    return ranges.stream().anyMatch(range -> range.covers(address));
  }

  /** The same for the two ends of a new connection to a port. It logs a refusal. */
  public boolean admit(SocketAddress client, SocketAddress own, String port) {
    if (!(client instanceof InetSocketAddress from && own instanceof InetSocketAddress to)) {
      return false; // it is gone already
    }
    boolean admitted = admit(from.getAddress(), to.getAddress());
    if (!admitted && COMPLAINTS.may(port + from.getHostString())) {
      LoggerFactory.getLogger(IpNetworks.class)
          .warn(
              "the {} port refuses {}: it is not in allowed-networks", port, from.getHostString());
    }
    return admitted;
  }
}
