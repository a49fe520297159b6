package dev.troupe.app.users;

import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.List;
import java.util.stream.Stream;

/** Decides what a change writes. A refusal is an {@link IllegalStateException}. */
final class UserRules {
  /** The whole list travels in one message. */
  static final int MAX_CHARS = 600_000;

  private UserRules() {}

  static UserList decide(UserList list, UserChange change) {
    for (User user : change.users()) {
      require(!user.name().startsWith("_"), "names that begin with _ are reserved");
    }
    UserList written =
        change.kind() == UserChange.Kind.RESTORE
            ? list.putting(
                change.users().stream().filter(it -> list.find(it.name()).isEmpty()).toList())
            : decide(list, change.kind(), change.users().get(0));
    require(
        list.merge(written).text().length() <= Math.max(MAX_CHARS, list.text().length()),
        "the list of users is full");
    return written;
  }

  private static UserList decide(UserList list, UserChange.Kind kind, User given) {
    String name = given.name();
    if (kind == UserChange.Kind.ADD) {
      require(
          list.find(name).isEmpty(),
          name + " exists; `users set` and `users new-secret` change a user");
      return list.putting(List.of(given));
    }
    User user = list.find(name).orElseThrow(() -> new IllegalStateException("no user " + name));
    if (kind == UserChange.Kind.REMOVE || kind == UserChange.Kind.REMOVE_AND_OPEN) {
      boolean last = list.users().size() == 1;
      require(
          !last || kind == UserChange.Kind.REMOVE_AND_OPEN,
          name + " is the last user, and without users nobody need log in; --open allows that");
      return list.removing(name, last);
    }
    return list.putting(List.of(changed(user, kind, given)));
  }

  /**
   * Refuses to acknowledge a change that has met another one of the same user, since one replaces
   * the other. A removal that prevails loses nothing.
   *
   * @param read the list on which the change was decided
   * @param former what a node had when the change arrived
   */
  static void requireNoRace(UserList read, UserList written, UserList former) {
    UserList before = read.merge(former);
    UserList after = before.merge(written);
    for (UserList.Entry own : written.entries()) {
      String name = own.name();
      require(
          own.user() == null
              ? after.find(name).isEmpty()
              : before.entry(name).equals(read.entry(name)) || before.entries().contains(own),
          "two changes of " + name + " ran at once, and only one holds; see `users list`");
    }
  }

  private static User changed(User user, UserChange.Kind kind, User given) {
    List<Verifier> secrets = user.secrets();
    if (kind == UserChange.Kind.NEW_SECRET) {
      require(
          secrets.size() < 2,
          user.name() + " has two secrets; `users drop-old-secret` ends the older one");
      secrets = Stream.concat(secrets.stream(), given.secrets().stream()).toList();
    } else if (kind == UserChange.Kind.DROP_OLD_SECRET && secrets.size() > 1) {
      secrets = List.of(secrets.get(secrets.size() - 1));
    }
    User rights = kind == UserChange.Kind.SET_RIGHTS ? given : user;
    User keys = kind == UserChange.Kind.SET_KEYS ? given : user;
    return new User(user.name(), rights.admin(), rights.rights(), secrets, keys.sshKeys());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
