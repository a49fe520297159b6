package dev.troupe.app.users;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * A node's copy of the list: the command, the event and the state of its {@link UserJournal}.
 *
 * @param follows the cluster has the users' group
 */
@Growing
record UserCopy(boolean follows, UserList list) implements KryoMessage {
  static final UserCopy UNKNOWN = new UserCopy(false, UserList.BLANK);
  static final UserCopy NO_USERS = new UserCopy(false, UserList.NONE);
}
