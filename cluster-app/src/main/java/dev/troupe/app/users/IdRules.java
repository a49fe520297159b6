package dev.troupe.app.users;

import dev.troupe.net.users.User;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Decides the {@link User#id ids} in a change before it is committed. The first user of a name has
 * the name as her id, as all users of release 0.5 have, and a later one gets a drawn tag.
 */
final class IdRules {

  private IdRules() {}

  /**
   * The change with the tags that it needs.
   *
   * @param wanted the id of an earlier user, whom the new one is to continue
   * @param allKeepTags false if some node may be of a release that would drop a tag
   */
  static UserChange withIds(
      UserList list, UserChange change, Optional<String> wanted, int drawn, boolean allKeepTags) {
    Map<String, User> live = UserState.byName(list.users());
    UnaryOperator<User> rule =
        switch (change.kind()) {
          case ADD -> user -> added(list, user, wanted, drawn, allKeepTags);
          case REPLACE -> user -> replaced(live.get(user.name()), user);
          default -> user -> user;
        };
    List<User> users = change.users().stream().map(rule).toList();
    return new UserChange(change.kind(), users, change.ofBackup(), change.basis());
  }

  private static User added(
      UserList list, User user, Optional<String> wanted, int drawn, boolean allKeepTags) {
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
            || !list.withdrawals().of(name).entries().isEmpty()
            || User.hasTag(name);
    // A full record may have dropped the removal.
    boolean mayHaveBeenUsed =
        list.withdrawals().entries().size() == Withdrawals.MAX_ENTRIES && allKeepTags;
    return user.withTag(wasUsed || mayHaveBeenUsed ? "%08x".formatted(drawn) : "");
  }

  /** The command of release 0.5 drops the tags of the users that it changes. */
  private static User replaced(User live, User given) {
    return live != null && !Collections.disjoint(live.secrets(), given.secrets())
        ? given.withTag(live.tag())
        : given;
  }
}
