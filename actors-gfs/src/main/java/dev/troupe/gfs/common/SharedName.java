package dev.troupe.gfs.common;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The random numbers of clients in several processes that the master takes for one, so that each
 * may repeat the other's request. All other clients differ by their nodes too, since an application
 * may give them equal seeds.
 */
public final class SharedName implements RandomGenerator {

  public static final String PREFIX = "gfs-client2-shared-";

  private final RandomGenerator numbers;

  /** Clients with the same ticket get the same name. */
  public SharedName(long ticket) {
    numbers = new SplittableRandom(ticket);
  }

  @Override
  public long nextLong() {
    return numbers.nextLong();
  }
}
