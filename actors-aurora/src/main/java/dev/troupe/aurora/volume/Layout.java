package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/**
 * Which protection group has a page (§2.2). The groups take the ranges of pages in turn, so the
 * volume grows without the manager, and a recovery asks as many segments at any size.
 */
@InternalApi
public record Layout(int groups, long rangePages) {
  public int groupOf(long page) {
    return (int) (page / rangePages % groups);
  }
}
