package dev.troupe.raft.redis.feed;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A question of PUBSUB, which each node answers for its own subscribers. Libraries count their
 * peers by it, as socket.io does, so the answer must cover the nodes that those are connected to.
 */
public interface Census {
  /** Its answer has each channel that is named behind this word. */
  String NUMSUB = "numsub";

  /** Its answer has each channel that matches the pattern behind this word. */
  String CHANNELS = "channels";

  /** Its answer has each pattern. */
  String NUMPAT = "numpat";

  /**
   * The answers of all other nodes, each as {@link Topics#count} gives it. Fails if one is silent.
   */
  CompletionStage<List<Map<String, Long>>> askOthers(List<String> question);
}
