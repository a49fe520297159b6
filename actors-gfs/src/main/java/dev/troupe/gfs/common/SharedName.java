package dev.troupe.gfs.common;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apache.pekko.annotation.InternalApi;

/**
 * The random numbers of clients in several processes that the master takes for one, so that each
 * may repeat the other's request. All other clients differ by their nodes too, since an application
 * may give them equal seeds.
 */
@InternalApi
public final class SharedName implements RandomGenerator {

  public static final String PREFIX = Bundles.CLIENT + "shared-";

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
