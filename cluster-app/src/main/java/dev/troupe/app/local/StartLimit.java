package dev.troupe.app.local;

import dev.troupe.app.status.NodeView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The time that nodes have for their start. It begins anew whenever one has loaded more. */
public final class StartLimit {

  private static final long LINE_NANOS = Duration.ofSeconds(5).toNanos();

  private final Duration limit;
  private final Consumer<String> lines;
  private final LongSupplier clock;
  private final Map<String, List<String>> loading = new HashMap<>();
  private long progressAt;
  private long lineAt;

  public StartLimit(Duration limit, Consumer<String> lines, LongSupplier clock) {
    this.limit = limit;
    this.lines = lines;
    this.clock = clock;
    this.progressAt = clock.getAsLong();
    this.lineAt = progressAt;
  }

  public void see(NodeView node) {
    List<String> now = node.loading();
    if (now.isEmpty() || now.equals(loading.put(node.place().name(), now))) {
      return;
    }
    progressAt = clock.getAsLong();
    if (progressAt - lineAt >= LINE_NANOS) {
      lineAt = progressAt;
      now.forEach(lines);
    }
  }

  public boolean isOver() {
    return clock.getAsLong() - progressAt >= limit.toNanos();
  }
}
