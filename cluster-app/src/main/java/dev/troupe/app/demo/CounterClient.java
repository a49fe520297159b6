package dev.troupe.app.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.process.Waits;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks the built-in guest for its next number again and again, on one connection. Each answer also
 * repeats the random number of the one before, which only the same memory can know.
 */
final class CounterClient implements Closeable {
  private static final int ANSWER_LIMIT_MILLIS = 120_000;
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Pattern ANSWER =
      Pattern.compile("count=(\\d+) .*random=(\\S+) previous=(\\S+)");

  private final Socket socket;
  private final CompletableFuture<Void> asking;
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile long count;
  private volatile boolean enough;

  CounterClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(ANSWER_LIMIT_MILLIS);
    socket.setTcpNoDelay(true);
    asking =
        CompletableFuture.runAsync(
            this::ask, task -> new Thread(task, "troupe-demo-client").start());
  }

  private void ask() {
    try {
      var answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      String random = null;
      for (long due = 1; !enough && Waits.pause(PAUSE); due++) {
        long asked = System.nanoTime();
        socket.getOutputStream().write('\n');
        String line = answers.readLine();
        Matcher answer = ANSWER.matcher(String.valueOf(line));
        if (!answer.find()
            || Long.parseLong(answer.group(1)) != due
            || (random != null && !random.equals(answer.group(3)))) {
          throw new IOException(line == null ? "the connection has ended" : "it is " + line);
        }
        random = answer.group(2);
        longestWaitNanos.accumulateAndGet(System.nanoTime() - asked, Math::max);
        count = due;
      }
    } catch (IOException e) {
      throw CommandFailure.failed(
          "WRONG: answer " + (count + 1) + " was due, but " + e.getMessage(), e);
    }
  }

  /** Waits for so many further answers, and gives the last number. */
  long awaitMore(int answers) {
    long goal = count + answers;
    while (count < goal && !asking.isDone() && Waits.pause(PAUSE)) {
      // The socket's time limit ends this.
    }
    return asking.isDone() ? finish() : count;
  }

  /** The longest wait for an answer since the last call. */
  Duration takeLongestWait() {
    return Duration.ofNanos(longestWaitNanos.getAndSet(0));
  }

  /** Gives the last number, or throws the {@link CommandFailure} of a wrong answer. */
  long finish() {
    enough = true;
    try {
      asking.join();
      return count;
    } catch (CompletionException e) {
      throw e.getCause() instanceof CommandFailure wrong ? wrong : e;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
