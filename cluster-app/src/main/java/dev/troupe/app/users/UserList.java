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
 * @param withdrawals no decision of the group may depend on them, except between seeds, because
 *     members that began from a list without them differ in them
 */
@Growing
record UserList(long id, List<User> users, boolean open, Withdrawals withdrawals)
    implements KryoMessage {
  /** Of a group or a node that has had no list. The list may be lost, so this opens nothing. */
  static final UserList BLANK = new UserList(0, List.of(), false);

  /** Of a cluster that is known to have never had a user. */
  static final UserList NONE = new UserList(1, List.of(), true);

  static final long FIRST_DRAWN_ID = 2;

  /** The ids of seeds lie below it. One drawn id in a billion does too. */
  private static final long END_OF_SEED_IDS = FIRST_DRAWN_ID + (1L << Integer.SIZE);

  UserList {
    if (withdrawals == null) { // stored without a record
      withdrawals = id < END_OF_SEED_IDS ? Withdrawals.NONE : Withdrawals.UNKNOWN;
    }
    users = users.stream().sorted(Comparator.comparing(User::name)).toList();
  }

  UserList(long id, List<User> users, boolean open) {
    this(id, users, open, Withdrawals.NONE);
  }

  /** Reads the text of a {@code troupe.users.seed-file}. */
  static UserList seed(String json) {
    return new UserList(seedId(json), UsersClient.parse(json), false);
  }

  static long seedId(String json) {
    return FIRST_DRAWN_ID + Integer.toUnsignedLong(json.hashCode());
  }

  /** Whether it comes from a seed file, and the cluster has not changed it. */
  boolean isSeed() {
    return hasHadUsers() && id < END_OF_SEED_IDS;
  }

  UserState state() {
    return new UserState(users, withdrawals);
  }

  boolean isBlank() {
    return id == BLANK.id();
  }

  boolean hasHadUsers() {
    return id >= FIRST_DRAWN_ID;
  }
}
