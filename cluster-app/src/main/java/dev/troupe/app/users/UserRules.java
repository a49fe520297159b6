package dev.troupe.app.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides the next list. A refusal is an {@link IllegalStateException}. The group's log is replayed
 * by these rules, so their results must never change.
 */
final class UserRules {
  /** The whole list travels in one message. */
  private static final int MAX_BYTES = 600_000;

  static final int MAX_SECRETS = 2;

  private static final int USER_BYTES = 100;
  private static final int SECRET_BYTES = 400;
  private static final int ITEM_BYTES = 10;

  private UserRules() {}

  /**
   * A seed file wins over a node's word that there are no users, and over a seed that knows of
   * fewer withdrawals, but never over a list that the cluster has changed.
   */
  static UserList seeded(UserList list, UserList seed) {
    if (list.isSeed()) {
      Withdrawals known = list.withdrawals();
      return seed.withdrawals().includes(known) && !known.includes(seed.withdrawals())
          ? seed
          : list;
    }
    return !list.hasHadUsers() && seed.id() > list.id() ? seed : list;
  }

  static UserList decide(UserList list, UserChange change, long id) {
    require(
        change.kind() != UserChange.Kind.REPLACE || change.basis() == list.id(),
        "the users have been changed meanwhile; repeat the restore with --resume");
    Map<String, User> users = UserState.byName(list.users());
    change.users().forEach(given -> apply(users, change.kind(), given));
    require(bytes(users.values()) <= MAX_BYTES, "the list of users is full");
    List<User> next = List.copyOf(users.values());
    if (!change.kind().isOfRestore()) {
      Withdrawals made = Withdrawals.between(list.users(), next, id);
      return new UserList(id, next, next.isEmpty(), list.withdrawals().and(made));
    }
    Withdrawals known = list.withdrawals().and(change.ofBackup());
    if (!change.users().isEmpty()) {
      return new UserList(id, next, false, known);
    }
    return list.hasHadUsers() ? new UserList(list.id(), next, list.open(), known) : list;
  }

  private static void apply(Map<String, User> users, UserChange.Kind kind, User given) {
    String name = given.name();
    require(!name.startsWith("_"), "names that begin with _ are reserved");
    switch (kind) {
      case RESTORE -> users.putIfAbsent(name, given);
      case REPLACE -> users.compute(name, (same, old) -> given.secrets().isEmpty() ? null : given);
      case ADD ->
          require(
              users.putIfAbsent(name, given) == null,
              name + " exists; `users set` and `users new-secret` change a user");
      case REMOVE, REMOVE_AND_OPEN -> {
        require(users.remove(name) != null, "no user " + name);
        require(
            !users.isEmpty() || kind == UserChange.Kind.REMOVE_AND_OPEN,
            name + " is the last user, and without users nobody need log in; --open allows that");
      }
      default -> {
        require(users.containsKey(name), "no user " + name);
        users.put(name, changed(users.get(name), kind, given));
      }
    }
  }

  /** An upper bound that depends on no serializer. */
  private static long bytes(Collection<User> users) {
    long bytes = 0;
    for (User user : users) {
      bytes += USER_BYTES + (long) SECRET_BYTES * user.secrets().size();
      bytes +=
          Stream.concat(user.rights().stream().map(Right::scope), user.sshKeys().stream())
              .mapToLong(text -> (long) ITEM_BYTES + text.getBytes(UTF_8).length)
              .sum();
    }
    return bytes;
  }

  private static User changed(User user, UserChange.Kind kind, User given) {
    List<Verifier> secrets = user.secrets();
    if (kind == UserChange.Kind.NEW_SECRET) {
      require(
          secrets.size() < MAX_SECRETS,
          user.name() + " has two secrets; `users drop-old-secret` ends the older one");
      secrets = Stream.concat(secrets.stream(), given.secrets().stream()).toList();
    } else if (kind == UserChange.Kind.DROP_OLD_SECRET && secrets.size() > 1) {
      secrets = List.of(secrets.get(secrets.size() - 1));
    }
    User rights = kind == UserChange.Kind.SET_RIGHTS ? given : user;
    User keys = kind == UserChange.Kind.SET_KEYS ? given : user;
    return new User(
        user.name(), rights.admin(), rights.rights(), secrets, keys.sshKeys(), user.tag());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
