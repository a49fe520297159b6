package dev.troupe.net.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a socket in Linux' lists of all sockets. That takes milliseconds, but needs no library. */
final class ProcNetTcp {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private ProcNetTcp() {}

  /** Finds the listener at {@code own} if the port of {@code other} is 0. */
  static Optional<TcpSocket> find(InetSocketAddress own, InetSocketAddress other) {
    boolean v4 = own.getAddress().getAddress().length == 4;
    // Java's sockets are in the list of IPv6, with mapped addresses.
    return findIn("tcp6", 16, own, other)
        .or(() -> v4 ? findIn("tcp", 4, own, other) : Optional.empty());
  }

  private static Optional<TcpSocket> findIn(
      String list, int width, InetSocketAddress own, InetSocketAddress other) {
    String any = "00".repeat(width);
    boolean listener = other.getPort() == 0;
    String ends = ": " + hex(own, width) + " " + (listener ? any + ":0000" : hex(other, width));
    String wildcard = ": " + any + ":" + HEX.toHexDigits((short) own.getPort());
    Path file = Path.of("/proc/self/net", list);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (Stream<String> lines = Files.lines(file)) {
      return lines
          .takeWhile(line -> !listener || line.contains(":0000 0A ") || line.contains("inode"))
          .filter(line -> line.contains(ends) || (listener && line.contains(wildcard)))
          .map(line -> line.strip().split(" +"))
          .map(
              it ->
                  new TcpSocket(
                      Integer.parseInt(it[3], 16), Long.parseLong(it[7]), Long.parseLong(it[9])))
          .findFirst();
    } catch (IOException | UncheckedIOException forbidden) {
      return Optional.empty();
    }
  }

  private static String hex(InetSocketAddress end, int width) {
    byte[] address = end.getAddress().getAddress();
    ByteBuffer words = ByteBuffer.allocate(width).order(ByteOrder.nativeOrder());
    if (address.length < width) {
      words.putShort(10, (short) -1);
    }
    words.put(width - address.length, address);
    StringBuilder text = new StringBuilder();
    while (words.hasRemaining()) {
      text.append(HEX.toHexDigits(words.getInt()));
    }
    return text + ":" + HEX.toHexDigits((short) end.getPort());
  }
}
