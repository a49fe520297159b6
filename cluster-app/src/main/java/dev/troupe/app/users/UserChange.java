package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.net.users.User;
import java.util.List;

/**
 * A command's request to change the list. Its secrets are hashed already.
 *
 * @param users with those parts filled in that the kind needs
 * @param ofBackup what a restore adds to the cluster's record
 * @param basis the id of the list by which a restore has decided
 */
@Growing
public record UserChange(Kind kind, List<User> users, Withdrawals ofBackup, long basis) {
  /** The effect on the users. The log stores the position, so append new kinds. */
  public enum Kind {
    ADD,
    SET_RIGHTS,
    SET_KEYS,
    NEW_SECRET,
    DROP_OLD_SECRET,
    REMOVE,
    /** Removes even the last user. */
    REMOVE_AND_OPEN,
    /** Adds those whose names are free. */
    RESTORE,
    /** A restore that also replaces users, and removes those given without a secret. */
    REPLACE;

    boolean isOfRestore() {
      return this == RESTORE || this == REPLACE;
    }
  }

  /** Only a restore has several users. */
  public UserChange {
    users = List.copyOf(users);
    if (kind == null || (!kind.isOfRestore() && users.size() != 1)) {
      throw new IllegalArgumentException("a change has a kind and one user");
    }
    if (ofBackup == null) {
      ofBackup = kind.isOfRestore() ? Withdrawals.UNKNOWN : Withdrawals.NONE;
    }
  }

  public UserChange(Kind kind, List<User> users) {
    this(kind, users, Withdrawals.NONE, 0);
  }
}
