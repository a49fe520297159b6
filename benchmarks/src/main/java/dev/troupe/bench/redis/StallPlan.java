package dev.troupe.bench.redis;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What {@link StallBench} measures.
 *
 * @param shapes measured in turn, each on new nodes
 * @param elements that the store holds
 * @param snapshots that each member takes at least while it is measured
 * @param warmUp of writing, before anything is measured
 * @param folder where nodes write; deleted after each turn that went well
 */
public record StallPlan(
    List<Shape> shapes, int elements, int snapshots, int runs, Duration warmUp, Path folder) {

  static final int VALUE_BYTES = 64;

  /**
   * Of the string that is written after each element, since only a growing log causes snapshots.
   */
  static final int PADDING_BYTES = 16 << 10;

  /** Twice {@code troupe.raft.snapshot.log-bytes}: no more log lies between two snapshots. */
  private static final int LOG_BYTES = 64 << 20;

  public StallPlan {
    shapes = List.copyOf(shapes);
  }

  /** How many elements are changed; the last snapshot has half an interval to end. */
  int rounds() {
    int ofSnapshot = LOG_BYTES / PADDING_BYTES;
    return snapshots * ofSnapshot + ofSnapshot / 2;
  }

  /** Describes it for reports. */
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("elements", elements);
    figures.put("valueBytes", VALUE_BYTES);
    figures.put("paddingBytes", PADDING_BYTES);
    figures.put("snapshots", snapshots);
    figures.put("runs", runs);
    figures.put("warmUpSeconds", warmUp.toSeconds());
    return figures;
  }
}
