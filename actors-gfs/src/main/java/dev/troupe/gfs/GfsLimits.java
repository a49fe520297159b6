package dev.troupe.gfs;

import org.apache.pekko.annotation.InternalApi;

/** Sizes that clients and servers have in common. */
@InternalApi
public final class GfsLimits {

  /** Bytes that one checksum covers (§5.2). */
  public static final int BLOCK = 64 << 10;

  /** The most bytes of a file in one message. */
  public static final int PIECE = 1 << 20;

  /** In place of an offset: the primary chooses it (§3.3). */
  public static final long APPEND = -1;

  /** Replicas in one part of a chunkserver's report, at most. */
  @InternalApi public static final int REPORT_PART = 2_000;

  /** So few replicas are sent without being asked for. */
  @InternalApi public static final int FEW_REPLICAS = 4;

  /** Requests or answers in one message. With two of the longest paths each, they fill 512 KiB. */
  @InternalApi public static final int MAX_BUNDLE = 64;

  private GfsLimits() {}

  /** Whether at most a tenth of a chunkserver's space for replicas is left. */
  public static boolean isShort(long replicas, long free) {
    return free <= replicas / 9;
  }
}
