package dev.troupe.net.users;

import java.util.Optional;

/**
 * Decides how much of a bounded thing one user may hold. The end of each limit is a reserve. Until
 * the use reaches it, anybody gets what she asks for. Within it a user holds no more than she
 * leaves free, so something is always left for the next user, and the last for an administrator.
 */
public final class ShareRules {
  /** The setting with the reserve's percentage. */
  public static final String RESERVE = "troupe.clients.reserve-percent";

  /** A percentage of a small limit would not let one command work. */
  private static final int MIN_RESERVE = 8;

  /** One unit for the next user, and one for an administrator. */
  private static final int MIN_UNITS_KEPT = 2;

  private ShareRules() {}

  /** The most that a user may hold while the others hold so much. */
  static long share(long limit, long others, int reservePercent) {
    long min = reservePercent == 0 ? 0 : Math.min(MIN_RESERVE, Math.max(MIN_UNITS_KEPT, limit / 3));
    long reserve = Math.max(min, (long) (limit * (double) reservePercent / 100));
    long free = limit - others;
    // The smallest limits have no space for an administrator's unit beside two users'.
    return Math.max(free - reserve, limit <= MIN_UNITS_KEPT ? Math.min(1, free) : free / 2);
  }

  /**
   * Why a user may not hold so much in all; empty if she may. An administrator has no share.
   *
   * @param what names the limit's unit in the plural, and its setting if it has one
   */
  public static Optional<String> refusal(
      Login user, long wanted, long others, long limit, String what) {
    long share = Math.max(0, share(limit, others, user.reservePercent()));
    return wanted <= share || user.isAdmin()
        ? Optional.empty()
        : Optional.of(
            "the share of %s is %s of the %s %s; the rest is in use or kept for other users (%s)"
                .formatted(user.name(), share, limit, what, RESERVE));
  }
}
