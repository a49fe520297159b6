package dev.troupe.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Small stores, and short words for what tests do with them. */
public final class TestStores {
  static final long SECONDS = 30;

  private TestStores() {}

  /** For an ActorSystem whose journal and snapshots are in {@code dir}. */
  public static Config config(Path dir) {
    return ConfigFactory.parseMap(
            Map.ofEntries(
                Map.entry("troupe.journal.dir", dir.toString()),
                Map.entry("troupe.journal.segment-bytes", "1 MiB"),
                Map.entry("troupe.journal.group-bytes", "256 KiB"),
                Map.entry("troupe.journal.min-free-bytes", "1 MiB"),
                Map.entry("troupe.journal.reserve-bytes", "0"),
                Map.entry("pekko.persistence.journal.plugin", "troupe.journal"),
                Map.entry("pekko.persistence.snapshot-store.plugin", "troupe.snapshot-store"),
                Map.entry("pekko.persistence.state.plugin", "troupe.state-store"),
                Map.entry("pekko.actor.allow-java-serialization", "on"),
                Map.entry("pekko.actor.warn-about-java-serializer-usage", "off"),
                Map.entry("pekko.loglevel", "WARNING")))
        .withFallback(ConfigFactory.load());
  }

  public static JournalSettings settings(Path dir) {
    return settings(dir, 256 << 10);
  }

  static JournalSettings settings(Path dir, int segmentBytes) {
    return new JournalSettings(
        dir,
        segmentBytes,
        16 << 20,
        128 << 10,
        1 << 20,
        1 << 20,
        0,
        1 << 20,
        Duration.ofMillis(10),
        Duration.ofMillis(200));
  }

  public static EventStore open(Path dir) {
    return EventStore.open(settings(dir), Disk.real());
  }

  public static Operation.Write event(String id, long sequence, String payload) {
    return events(id, sequence, payload);
  }

  public static Operation.Write events(String id, long first, String... payloads) {
    List<EventBytes> bytes = new ArrayList<>();
    for (String payload : payloads) {
      bytes.add(EventBytes.of(payload.getBytes(StandardCharsets.UTF_8)));
    }
    return Operation.Write.of(id, first, bytes);
  }

  public static void write(EventStore store, String id, long first, String... payloads) {
    await(store.write(List.of(events(id, first, payloads))));
  }

  public static List<String> read(EventStore store, String id) {
    return store.read(id, 1, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE).stream()
        .map(e -> e.sequence() + "=" + new String(e.bytes(), StandardCharsets.UTF_8))
        .toList();
  }

  public static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException known) {
        throw known;
      }
      throw new AssertionError(e.getCause());
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError(e);
    }
  }
}
