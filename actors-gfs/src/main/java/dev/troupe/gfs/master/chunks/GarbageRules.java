package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.HiddenName;
import java.util.Collection;

/** Decides which files and replicas are garbage (§4.4). */
public final class GarbageRules {

  /** More than the clocks of two masters differ, unless one of them is wrong. */
  private static final long AHEAD_MILLIS = 3_600_000;

  private GarbageRules() {}

  /** Whether the time of a deletion is so far ahead that a clock was or is wrong. */
  public static boolean isAhead(long deletedMillis, long millis) {
    return deletedMillis - millis > AHEAD_MILLIS;
  }

  /** Whether a deleted file's chunks can go: those who were just reading it are done. */
  public static boolean isForgotten(long deletedMillis, GfsSettings settings, long millis) {
    return millis - deletedMillis > settings.master().garbageDelay().toMillis()
        || isAhead(deletedMillis, millis);
  }

  /** Whether it is too late to undelete. */
  public static boolean hasExpired(HiddenName name, GfsSettings settings, long millis) {
    return millis - name.millis() >= settings.names().keepDeleted().toMillis();
  }

  /** Whether too few chunkservers have space for a new chunk, or soon will. */
  public static boolean lackSpace(Collection<Server> servers, GfsSettings settings) {
    // One that has sent no heartbeat yet seems to have neither data nor space.
    long full =
        servers.stream().filter(one -> one.usedBytes > 0 && isNearlyFull(one, settings)).count();
    return servers.size() - full < Math.min(servers.size(), settings.replication());
  }

  private static boolean isNearlyFull(Server server, GfsSettings settings) {
    return server.isShortOfReplicas()
        || server.freeBytes < Math.max(server.usedBytes / 20, settings.chunkSize());
  }

  /** Whether nobody will finish a draft. */
  public static boolean isGivenUp(long usedNanos, GfsSettings settings, long nanos) {
    return nanos - usedNanos > settings.master().draftTimeout().toNanos();
  }

  /**
   * Whether a replica of a living chunk can go. A stale or damaged one may be the last that is
   * left, so it stays until there are enough good ones.
   *
   * @param good whether it has all acknowledged bytes
   * @param allGood how many such replicas there are
   */
  static boolean isSuperfluous(boolean good, int allGood, int replication) {
    return !good && allGood >= replication;
  }
}
