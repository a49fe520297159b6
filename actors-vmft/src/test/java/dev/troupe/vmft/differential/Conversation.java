package dev.troupe.vmft.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32;

/** Commands {@code scripted.c}, acts as its client, and notes what both ends observe. */
final class Conversation implements AutoCloseable {
  /** More than any connection carries, so a read or a write goes on until it cannot. */
  static final int ALL = Integer.MAX_VALUE;

  private static final int LIMIT_SECONDS = 90;

  private final int port;
  private final Socket control;
  private final BufferedReader answers;
  private final Deque<String> unanswered = new ArrayDeque<>();
  private final List<String> observed = new ArrayList<>();
  private SplittableRandom random;
  private Socket client;
  long bytes;

  Conversation(int port) throws IOException {
    this.port = port;
    control = connect();
    answers = new BufferedReader(new InputStreamReader(control.getInputStream(), UTF_8));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(LIMIT_SECONDS * 1000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  /** Plays a scenario on a new connection, and gives the observations. */
  List<String> play(Scenario scenario, long seed) throws IOException {
    random = new SplittableRandom(seed);
    observed.clear();
    try (Socket socket = connect()) {
      client = socket;
      scenario.play(this);
      awaitServer();
    } catch (IOException e) {
      throw new IOException(scenario + " with seed " + seed + " fails after " + observed, e);
    }
    return List.copyOf(observed);
  }

  /** From 1 to the given size; half of them small. */
  int size(int max) {
    return 1 + random.nextInt(toss() ? max : Math.min(max, 2000));
  }

  boolean toss() {
    return random.nextBoolean();
  }

  /** Varies the order of events. No observation depends on its length. */
  void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(toss() ? 0 : random.nextInt(40)));
  }

  /** For a command that has no answer. */
  void tell(String command, int number) throws IOException {
    control.getOutputStream().write((command + " " + number + "\n").getBytes(UTF_8));
  }

  /** Does not wait for the server. */
  void server(String command, int number) throws IOException {
    tell(command, number);
    unanswered.add(command);
  }

  void server(String command) throws IOException {
    server(command, 0);
  }

  void awaitServer() throws IOException {
    while (!unanswered.isEmpty()) {
      observed.add("server " + unanswered.remove() + ": " + answers.readLine());
    }
  }

  void send(int count) throws IOException {
    byte[] noise = new byte[count];
    random.nextBytes(noise);
    client.getOutputStream().write(noise);
    bytes += count;
  }

  void receive(int wanted) throws IOException {
    byte[] buffer = new byte[64 << 10];
    CRC32 hash = new CRC32();
    String outcome = "ok";
    int done = 0;
    try {
      while (done < wanted) {
        int count = client.getInputStream().read(buffer, 0, Math.min(buffer.length, wanted - done));
        if (count < 0) {
          outcome = "end";
          break;
        }
        hash.update(buffer, 0, count);
        done += count;
      }
    } catch (SocketException e) {
      outcome = "ECONNRESET";
    }
    bytes += done;
    observed.add("client read: %s bytes %x %s".formatted(done, hash.getValue(), outcome));
  }

  /** A gateway's reset may come during the connect or after it. */
  void connectAnother() throws IOException {
    try (Socket another = connect()) {
      observed.add("another client: reads " + another.getInputStream().read());
    } catch (SocketException e) {
      observed.add(
          "another client: "
              + (e.getMessage().contains("refused") ? "ECONNREFUSED" : "ECONNRESET"));
    }
  }

  void halfClose() throws IOException {
    client.shutdownOutput();
  }

  /** Returns when the server's kernel has all bytes and the end. */
  void leave() throws IOException {
    client.setSoLinger(true, LIMIT_SECONDS);
    client.close();
  }

  void reset() throws IOException {
    client.setSoLinger(true, 0);
    client.close();
  }

  @Override
  public void close() throws IOException {
    control.close();
  }
}
