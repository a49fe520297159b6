package dev.troupe.net;

import io.netty.util.NetUtil;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * The addresses that begin with the same {@code bits}, such as 10.0.0.0/8.
 *
 * @param width of an address, in bits: 32 or 128
 * @param high the first 64 bits of the prefix, filled with zeros
 * @param low its other 64
 */
@InternalApi
public record IpRange(int width, int bits, long high, long low) implements Comparable<IpRange> {
  private static final Pattern BITS = Pattern.compile("[0-9]{1,3}");

  /** Reads a range, or an address as the range of itself. No name is looked up. */
  public static Optional<IpRange> parse(String text) {
    return parse(text, NetUtil::createByteArrayFromIpAddressString);
  }

  /** The same with another reader of addresses, which returns null for what is none. */
  static Optional<IpRange> parse(String text, Function<String, byte[]> addresses) {
    int slash = text.indexOf('/');
    byte[] address = addresses.apply(slash < 0 ? text : text.substring(0, slash));
    if (address == null) {
      return Optional.empty();
    }
    IpRange one = of(address);
    if (slash < 0) {
      return Optional.of(one);
    }
    return Optional.of(text.substring(slash + 1))
        .filter(bits -> BITS.matcher(bits).matches())
        .map(Integer::parseInt)
        .filter(bits -> bits <= one.width)
        .map(one::widenedTo);
  }

  /** The range of one address, which has 4 or 16 bytes. */
  static IpRange of(byte[] address) {
    int width = address.length * Byte.SIZE;
    ByteBuffer padded = ByteBuffer.wrap(Arrays.copyOf(address, 2 * Long.BYTES));
    return new IpRange(width, width, padded.getLong(), padded.getLong());
  }

  /** The range of the first {@code fewer} bits. */
  public IpRange widenedTo(int fewer) {
    return new IpRange(width, fewer, first(fewer, high), first(fewer - Long.SIZE, low));
  }

  private static long first(int bits, long of) {
    return bits <= 0 ? 0 : bits >= Long.SIZE ? of : of & (-1L << (Long.SIZE - bits));
  }

  /** Whether the address lies in this range. */
  public boolean covers(IpRange address) {
    return equals(address.widenedTo(bits));
  }

  @Override
  public int compareTo(IpRange other) {
    int order = Integer.compare(width, other.width);
    order = order != 0 ? order : Integer.compare(bits, other.bits);
    order = order != 0 ? order : Long.compare(high, other.high);
    return order != 0 ? order : Long.compare(low, other.low);
  }
}
