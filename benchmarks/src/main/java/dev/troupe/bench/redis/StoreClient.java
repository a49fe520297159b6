package dev.troupe.bench.redis;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * As much of a Redis client as it takes to fill a store, to change it and to count what is in it.
 */
final class StoreClient implements Closeable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int BATCH = 512;

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  private StoreClient(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /** Connects to a server on loopback. */
  static StoreClient to(int port) throws IOException {
    Socket socket = new Socket();
    try {
      int millis = (int) PATIENCE.toMillis();
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), millis);
      socket.setSoTimeout(millis);
      socket.setTcpNoDelay(true);
      return new StoreClient(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Puts all elements that redis-benchmark will draw from, under the names that it gives them. */
  void fill(Shape shape, int elements, int valueBytes) throws IOException {
    String value = "v".repeat(valueBytes);
    for (int first = 0; first < elements; first += BATCH) {
      int next = Math.min(elements, first + BATCH);
      for (int number = first; number < next; number++) {
        put(shape.add(number, value));
      }
      out.flush();
      for (int number = first; number < next; number++) {
        success();
      }
    }
  }

  /** As {@code redis-benchmark -r} writes it in place of {@code __rand_int__}. */
  static String key(int number) {
    return String.format(Locale.ROOT, "key:%012d", number);
  }

  /**
   * Counts the elements.
   *
   * @throws IllegalStateException unless there are so many
   */
  void expectCount(Shape shape, long wanted) throws IOException {
    String reply = call(shape.count());
    if (!reply.equals(":" + wanted)) {
      throw new IllegalStateException(
          shape.count().get(0) + " is answered " + reply + ", not :" + wanted);
    }
  }

  /**
   * Runs a command whose reply is no array.
   *
   * @return the reply's first line
   * @throws IOException if that is an error or null
   */
  String call(List<String> command) throws IOException {
    put(command);
    out.flush();
    return success();
  }

  /** A number that {@code INFO} tells of the node's member. */
  long info(String name) throws IOException {
    put(List.of("INFO", "troupe"));
    out.flush();
    String head = reply();
    if (!head.startsWith("$")) {
      throw new IOException("no success: " + head);
    }
    byte[] text = in.readNBytes(Integer.parseInt(head.substring(1)) + "\r\n".length());
    return new String(text, StandardCharsets.US_ASCII)
        .lines()
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> Long.parseLong(line.substring(name.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new IOException("INFO has no " + name));
  }

  private String success() throws IOException {
    String reply = reply();
    if (reply.startsWith("-") || reply.equals("$-1")) {
      throw new IOException("no success: " + reply);
    }
    if (reply.startsWith("$")) {
      in.skipNBytes(Long.parseLong(reply.substring(1)) + "\r\n".length());
    }
    return reply;
  }

  /** Succeeds if the server serves. */
  void ping() throws IOException {
    put(List.of("PING"));
    out.flush();
    String reply = reply();
    if (!reply.equals("+PONG")) {
      throw new IOException("not +PONG: " + reply);
    }
  }

  /** An array of strings, all of them ASCII. */
  private void put(List<String> command) throws IOException {
    StringBuilder text = new StringBuilder("*").append(command.size()).append("\r\n");
    for (String part : command) {
      text.append('$').append(part.length()).append("\r\n").append(part).append("\r\n");
    }
    out.write(text.toString().getBytes(StandardCharsets.US_ASCII));
  }

  /** A reply that is one line. */
  private String reply() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new EOFException("the server has closed the connection");
      }
      line.append((char) c);
    }
    return line.toString().stripTrailing();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
