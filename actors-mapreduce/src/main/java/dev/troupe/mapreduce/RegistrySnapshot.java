package dev.troupe.mapreduce;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Map;

/**
 * The registry's state, as it is saved so that older events can go.
 *
 * @param fingerprints of the ended jobs, by id, as far as they are known
 */
@Growing
public record RegistrySnapshot(
    List<RegisteredJob> jobs, List<JobStatus> ended, Map<String, Long> fingerprints)
    implements KryoMessage {

  /** Without fingerprints. */
  public RegistrySnapshot(List<RegisteredJob> jobs, List<JobStatus> ended) {
    this(jobs, ended, Map.of());
  }
}
