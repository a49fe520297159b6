package dev.troupe.app.users;

import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;

/** The audit log's lines for changes of users. They have no hash of a secret. */
final class UserAudit {

  private UserAudit() {}

  static AuditEvent event(UserChange.Kind kind, User user, Origin by) {
    return switch (kind) {
      case ADD -> whole(of(Action.USER_ADD, user, by), user);
      case SET_RIGHTS -> withRights(of(Action.USER_SET_RIGHTS, user, by), user);
      case SET_KEYS -> of(Action.USER_SET_KEYS, user, by).with("sshKeys", user.sshKeys());
      case NEW_SECRET -> of(Action.USER_NEW_SECRET, user, by);
      case DROP_OLD_SECRET -> of(Action.USER_DROP_OLD_SECRET, user, by);
      case REMOVE -> of(Action.USER_REMOVE, user, by);
      case REMOVE_AND_OPEN -> of(Action.USER_REMOVE, user, by).with("open", true);
      case RESTORE, REPLACE ->
          user.secrets().isEmpty()
              ? of(Action.USER_REMOVE, user, by)
              : whole(of(Action.USER_RESTORE, user, by), user);
    };
  }

  private static AuditEvent of(Action action, User user, Origin by) {
    return AuditEvent.of(action, by).with("name", user.name());
  }

  private static AuditEvent whole(AuditEvent event, User user) {
    return withRights(event.with("id", user.id()), user).with("sshKeys", user.sshKeys());
  }

  private static AuditEvent withRights(AuditEvent event, User user) {
    return event
        .with("admin", user.admin())
        .with("write", user.rights().stream().filter(Right::write).map(Right::scope).toList())
        .with("read", user.rights().stream().filter(it -> !it.write()).map(Right::scope).toList());
  }
}
