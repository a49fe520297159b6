package dev.troupe.zookeeper;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The networks whose machines may connect to the port. An empty list lets all connect. */
public final class AllowedNetworks {
  static final AllowedNetworks ALL = new AllowedNetworks(List.of());

  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]+");

  private final List<IpRange> ranges;

  AllowedNetworks(List<IpRange> ranges) {
    this.ranges = List.copyOf(ranges);
  }

  /**
   * Reads one network by the JDK, which looks up no name for these forms. Netty's reader would
   * start the logging, which a node sets up only after it has read its settings.
   */
  static Optional<IpRange> parse(String network) {
    return IpRange.parse(network, AllowedNetworks::literal);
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

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  /**
   * Whether a client may connect. The member's own machine always may, for the sake of its tools.
   *
   * @param own the address that the client has connected to
   */
  public boolean admit(InetAddress client, InetAddress own) {
    if (isEmpty() || List.of(own, NetUtil.LOCALHOST4, NetUtil.LOCALHOST6).contains(client)) {
      return true;
    }
    IpRange address = IpRange.of(client.getAddress());
    return ranges.stream().anyMatch(range -> range.covers(address));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AllowedNetworks networks && ranges.equals(networks.ranges);
  }

  @Override
  public int hashCode() {
    return ranges.hashCode();
  }
}
