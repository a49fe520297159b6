package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.users.User;
import java.util.Comparator;
import java.util.List;

/**
 * One state of the list.
 *
 * @param id tells it from all other states. It is drawn, because a counter would repeat itself
 *     after the loss of a majority
 * @param open nobody need log in
 */
@Growing
record UserList(long id, List<User> users, boolean open) implements KryoMessage {
  /** Of a group or a node that has had no list. The list may be lost, so this opens nothing. */
  static final UserList BLANK = new UserList(0, List.of(), false);

  /** Of a cluster that is known to have never had a user. */
  static final UserList NONE = new UserList(1, List.of(), true);

  static final long FIRST_DRAWN_ID = 2;

  UserList {
    users = users.stream().sorted(Comparator.comparing(User::name)).toList();
  }

  /** Reads the text of a {@code troupe.users.seed-file}. */
  static UserList seed(String json) {
    long id = FIRST_DRAWN_ID + Integer.toUnsignedLong(json.hashCode());
    return new UserList(id, UsersClient.parse(json), false);
  }

  boolean isBlank() {
    return id == BLANK.id();
  }

  boolean hasHadUsers() {
    return id >= FIRST_DRAWN_ID;
  }
}
