package dev.troupe.net.audit;

import java.util.Locale;

/** What a line of the audit log tells of. Scripts rely on each {@link #word}. */
public enum Action {
  USER_ADD(Kind.CHANGES),
  USER_REMOVE(Kind.CHANGES),
  USER_SET_RIGHTS(Kind.CHANGES),
  USER_SET_KEYS(Kind.CHANGES),
  USER_NEW_SECRET(Kind.CHANGES),
  USER_DROP_OLD_SECRET(Kind.CHANGES),
  USER_RESTORE(Kind.CHANGES),
  MEMBER_ADD(Kind.CHANGES),
  MEMBER_JOIN(Kind.CHANGES),
  MEMBER_REPLACE(Kind.CHANGES),
  MEMBER_RETIRE(Kind.CHANGES),
  MEMBER_KEEP(Kind.CHANGES),
  MEMBER_REMOVE(Kind.CHANGES),
  MEMBER_TRANSFER(Kind.CHANGES),
  QUOTA_SET(Kind.CHANGES),
  BACKUP(Kind.CHANGES),
  RESTORE(Kind.CHANGES),
  JOB_START(Kind.WORK),
  JOB_KILL(Kind.WORK),
  FOLDER_DELETE(Kind.WORK),
  FOLDER_REPLACE(Kind.WORK),
  PURGE(Kind.WORK),
  LOGIN_REFUSED(Kind.LOGINS);

  /** Who can cause a line. Each kind has files of its own, so a flood pushes out only its kind. */
  public enum Kind {
    /** Administrators. */
    CHANGES,
    /** Users. */
    WORK,
    /** Anybody who reaches a port. */
    LOGINS
  }

  private final Kind kind;

  Action(Kind kind) {
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** Such as {@code user-add}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
