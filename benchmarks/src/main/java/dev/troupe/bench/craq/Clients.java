package dev.troupe.bench.craq;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Connections on one thread, each with one batch of requests under way. They go through the keys in
 * order, and compare each answer with the one that is due.
 *
 * @param ports of loopback, over which the connections are spread
 * @param redis whether they speak Redis' protocol, and not memcached's
 * @param pipeline the requests in a batch
 */
record Clients(List<Integer> ports, boolean redis, int connections, int pipeline) {
  static final int KEYS = 10_000;

  private static final long SILENCE_MILLIS = 30_000;

  private record Exchange(byte[] request, byte[] answer) {}

  private static final class Connection {
    final ByteBuffer in = ByteBuffer.allocate(256 * CraqBench.MAX_PIPELINE);
    Exchange exchange;
    long began;
  }

  /**
   * Works for so long, and through all keys at least; returns how many requests were answered.
   *
   * @param writes how many of ten requests write; each key always has the same value
   */
  long run(int writes, Duration time, Histogram latencies) throws IOException {
    List<Exchange> exchanges = new ArrayList<>();
    for (int key = 0; key < KEYS; key++) {
      exchanges.add(exchange(key % 10 < writes, "key" + key, (100_000 + key + "....").repeat(10)));
    }
    List<SocketChannel> sockets = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < connections; i++) {
        int port = ports.get(i % ports.size());
        SocketChannel socket =
            SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        sockets.add(socket);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        socket.register(selector, SelectionKey.OP_READ, new Connection());
      }
      return pipeline
          * drive(selector, batches(exchanges), System.nanoTime() + time.toNanos(), latencies);
    } finally {
      for (SocketChannel socket : sockets) {
        socket.close();
      }
    }
  }

  private List<Exchange> batches(List<Exchange> single) {
    List<Exchange> batches = new ArrayList<>();
    for (int first = 0; first < KEYS; first += pipeline) {
      ByteArrayOutputStream requests = new ByteArrayOutputStream();
      ByteArrayOutputStream answers = new ByteArrayOutputStream();
      for (int key = first; key < first + pipeline; key++) {
        requests.writeBytes(single.get(key % KEYS).request());
        answers.writeBytes(single.get(key % KEYS).answer());
      }
      batches.add(new Exchange(requests.toByteArray(), answers.toByteArray()));
    }
    return batches;
  }

  private static long drive(
      Selector selector, List<Exchange> exchanges, long end, Histogram latencies)
      throws IOException {
    long sent = 0;
    long answered = 0;
    for (SelectionKey key : selector.keys()) {
      send(key, exchanges.get((int) (sent++ % exchanges.size())));
    }
    while (answered < sent) {
      if (selector.select(SILENCE_MILLIS) == 0) {
        throw new IOException("no answer for " + SILENCE_MILLIS + " ms");
      }
      for (SelectionKey key : selector.selectedKeys()) {
        if (receive(key)) {
          long now = System.nanoTime();
          latencies.recordValue((now - ((Connection) key.attachment()).began) / 1_000);
          answered++;
          if (now - end < 0 || sent < exchanges.size()) {
            send(key, exchanges.get((int) (sent++ % exchanges.size())));
          }
        }
      }
      selector.selectedKeys().clear();
    }
    return answered;
  }

  private static void send(SelectionKey key, Exchange exchange) throws IOException {
    Connection connection = (Connection) key.attachment();
    connection.exchange = exchange;
    connection.in.clear();
    connection.began = System.nanoTime();
    ByteBuffer request = ByteBuffer.wrap(exchange.request());
    while (request.hasRemaining()) {
      ((SocketChannel) key.channel()).write(request);
    }
  }

  private static boolean receive(SelectionKey key) throws IOException {
    Connection connection = (Connection) key.attachment();
    ByteBuffer in = connection.in;
    if (((SocketChannel) key.channel()).read(in) < 0) {
      throw new IOException("the server has closed a connection");
    }
    byte[] due = connection.exchange.answer();
    int mismatch = ByteBuffer.wrap(due).mismatch(in.slice(0, in.position()));
    if (mismatch >= 0 && mismatch < in.position()) {
      throw new IOException("wrong answer: " + US_ASCII.decode(in.flip()));
    }
    return mismatch < 0;
  }

  private Exchange exchange(boolean write, String key, String value) {
    if (redis) {
      return write
          ? exchange("*3\r\n" + bulk("SET") + bulk(key) + bulk(value), "+OK\r\n")
          : exchange("*2\r\n" + bulk("GET") + bulk(key), bulk(value));
    }
    String data = value.length() + "\r\n" + value + "\r\n";
    return write
        ? exchange("set " + key + " 0 0 " + data, "STORED\r\n")
        : exchange("get " + key + "\r\n", "VALUE " + key + " 0 " + data + "END\r\n");
  }

  private static Exchange exchange(String request, String answer) {
    return new Exchange(request.getBytes(US_ASCII), answer.getBytes(US_ASCII));
  }

  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }
}
