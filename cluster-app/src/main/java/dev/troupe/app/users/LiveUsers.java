package dev.troupe.app.users;

import java.time.Instant;

/**
 * A voter's answer about the users of its cluster.
 *
 * @param id of this state of the list
 * @param seedSecond when {@code init} drew the users' secrets, in seconds since 1970; 0 unless the
 *     list is still that of the seed file
 */
public record LiveUsers(long id, UserState state, long seedSecond) {
  /** Whether the list is that of a seed file which existed at that time. */
  public boolean wasSeedAt(Instant time) {
    return seedSecond != 0 && seedSecond <= time.getEpochSecond();
  }
}
