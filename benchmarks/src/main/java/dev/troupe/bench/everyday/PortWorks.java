package dev.troupe.bench.everyday;

import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

/** Writes and reads a small and a large value at each client port, one call at a time. */
record PortWorks(Duration each, StopWatch watch, BiConsumer<Work, Stint> results) {

  /** A port's usual client, which keeps one value. */
  record Client(Writing write, Callable<byte[]> read, AutoCloseable closing) implements Closeable {
    @Override
    public void close() throws IOException {
      try {
        closing.close();
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
  }

  interface Writing {
    void accept(byte[] value) throws Exception;
  }

  private interface Call {
    void run() throws Exception;
  }

  /** Fails if a value comes back changed. Closes the client. */
  void run(String port, Client client) throws IOException, InterruptedException {
    try (client) {
      for (int size : List.of(100, 100_000)) {
        byte[] value = new byte[size];
        new Random(size).nextBytes(value);
        time(port + " write, " + size + " B", () -> client.write().accept(value));
        time(
            port + " read, " + size + " B",
            () -> {
              if (!Arrays.equals(value, client.read().call())) {
                throw new IOException("another value has come back");
              }
            });
      }
    }
  }

  /** The first call is not timed, since it may connect and log in. */
  private void time(String name, Call call) throws IOException, InterruptedException {
    StopWatch.Doing once =
        none -> {
          try {
            call.run();
          } catch (Exception e) {
            throw new IOException(name + ": " + e, e);
          }
        };
    once.run(StopWatch.latencies());
    results.accept(new Work(name, "call"), watch.time(none -> once.repeat(each.toNanos(), none)));
  }
}
