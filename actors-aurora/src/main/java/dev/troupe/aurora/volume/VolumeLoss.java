package dev.troupe.aurora.volume;

import java.util.List;

/**
 * The state that the surviving segments hold after the loss of a read quorum.
 *
 * @param accepted false after a dry run, which has changed nothing
 * @param keptLsn each transaction up to it is whole, and each later one is absent
 * @param durableLsn the newest commit that a surviving node knows to have been durable. The lost
 *     segments may have had later ones.
 * @param survivors the nodes whose segments are kept
 * @param lost the nodes whose segments are given up
 */
public record VolumeLoss(
    boolean accepted, long keptLsn, long durableLsn, List<String> survivors, List<String> lost) {
  /** Whether durable commits are known to be missing. False does not prove that none is. */
  public boolean isCertain() {
    return durableLsn > keptLsn;
  }
}
