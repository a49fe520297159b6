package dev.troupe.raft.kv.value;

import java.util.List;
import java.util.Locale;

/** The types of Redis. Their ordinals stand in logs, snapshots and backups. */
public enum ValueType {
  STRING,
  LIST,
  SET,
  ZSET,
  HASH,
  STREAM;

  private static final List<ValueType> ALL = List.of(values());

  /** The name that TYPE answers. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  @SuppressWarnings("EnumOrdinal") // the constants are only appended to
  public int code() {
    return ordinal();
  }

  /** Null if no type has the code. */
  public static ValueType byCode(int code) {
    return code >= 0 && code < ALL.size() ? ALL.get(code) : null;
  }
}
