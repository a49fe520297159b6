package dev.troupe.bench.vm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;

/** One connection to the Go guest, on which a counter must rise by one with each answer. */
final class Probe implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final byte[] REQUEST =
      "GET /next/probe HTTP/1.1\r\nHost: guest\r\n\r\n".getBytes(US_ASCII);

  private final Socket socket;
  private final BufferedReader answers;
  private long count;

  Probe(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) LIMIT.toMillis());
    answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    count = next();
  }

  /** Asks once, and gives the milliseconds until the answer. */
  double ask() throws IOException {
    long start = System.nanoTime();
    long answer = next();
    if (answer != ++count) {
      throw new IOException("the guest has answered " + answer + " where " + count + " was due");
    }
    return (System.nanoTime() - start) / 1e6;
  }

  private long next() throws IOException {
    socket.getOutputStream().write(REQUEST);
    String line = line();
    while (!line.isEmpty()) {
      line = line();
    }
    return Long.parseLong(line());
  }

  private String line() throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException("the connection to the guest has ended");
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
