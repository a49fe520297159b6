package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.net.users.User;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * A command's request to change the list. Its secrets are hashed already.
 *
 * @param users with those parts filled in that the kind needs
 */
@InternalApi
@Growing
public record UserChange(Kind kind, List<User> users) {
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
    RESTORE
  }

  /** Only a restore has several users. */
  public UserChange {
    users = List.copyOf(users);
    if (kind == null || (kind != Kind.RESTORE && users.size() != 1)) {
      throw new IllegalArgumentException("a change has a kind and one user");
    }
  }
}
