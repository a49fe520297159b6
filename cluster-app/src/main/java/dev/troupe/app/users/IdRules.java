package dev.troupe.app.users;

import dev.troupe.net.users.User;
import java.util.List;
import java.util.Optional;

/**
 * Decides the {@link User#id ids} in a change before it is committed. The first user of a name has
 * the name as her id, and a later one gets a drawn tag.
 */
final class IdRules {

  private IdRules() {}

  /**
   * The change with the tags that it needs.
   *
   * @param wanted the id of an earlier user, whom the new one is to continue
   */
  static UserChange withIds(UserList list, UserChange change, Optional<String> wanted, int drawn) {
    if (change.kind() != UserChange.Kind.ADD) {
      return change;
    }
    List<User> users = List.of(added(list, change.users().get(0), wanted, drawn));
    return new UserChange(change.kind(), users, change.ofBackup(), change.basis());
  }

  private static User added(UserList list, User user, Optional<String> wanted, int drawn) {
    String name = user.name();
    if (wanted.isPresent()) {
      if (list.users().stream()
          .anyMatch(it -> it.id().equals(wanted.get()) && !it.name().equals(name))) {
        throw new IllegalStateException("another user has the id " + wanted.get());
      }
      return user.withId(wanted.get());
    }
    // A user who is in the list may be removed before this change is committed.
    boolean wasUsed =
        list.users().stream().anyMatch(it -> it.name().equals(name))
            || list.withdrawals().mayName(name)
            || User.hasTag(name);
    return user.withTag(wasUsed ? "%08x".formatted(drawn) : "");
  }
}
