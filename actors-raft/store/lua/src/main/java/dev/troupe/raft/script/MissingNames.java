package dev.troupe.raft.script;

import java.util.Map;
import java.util.Set;

/** The names that Lua has in Redis 7.0 and lacks here. A change needs a new revision of the log. */
final class MissingNames {

  private record Members(String library, Set<String> names) {}

  static final Set<String> GLOBALS =
      Set.of("arg", "coroutine", "gcinfo", "getfenv", "load", "newproxy", "setfenv");

  private static final Map<Table, Members> MEMBERS =
      Map.of(
          JsonLibrary.TABLE, new Members("cjson", Set.of("new", "_NAME", "_VERSION")),
          MessagePackLibrary.TABLE,
              new Members("cmsgpack", Set.of("_COPYRIGHT", "_DESCRIPTION", "_NAME", "_VERSION")),
          RedisLibrary.TABLE, new Members("redis", Set.of("acl_check_cmd")),
          StringLibrary.TABLE, new Members("string", Set.of("dump")));

  private MissingNames() {}

  /** The full name, if a table lacks this key only here; else null. */
  static String of(Table table, String key, Table globals) {
    if (table == globals) return GLOBALS.contains(key) ? key : null;
    Members members = MEMBERS.get(table);
    return members != null && members.names().contains(key) ? members.library() + "." + key : null;
  }
}
