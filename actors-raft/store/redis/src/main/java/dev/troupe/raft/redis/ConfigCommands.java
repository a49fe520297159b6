package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.events.KeyEvents;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * CONFIG. Only {@code notify-keyspace-events} can be set; it is replicated, and so asked of the
 * group.
 */
final class ConfigCommands {
  private static final String KEY_EVENTS = "notify-keyspace-events";

  private ConfigCommands() {}

  static void config(RedisConnection connection, RespCommand c) throws CommandException {
    Front front = connection.front();
    if (c.is(1, "resetstat") && c.count() == 2) {
      connection.requireWriter("config|resetstat");
      front.stats = new Stats(front.usage);
      connection.reply(Resp.OK);
    } else if (c.is(1, "get") && c.count() > 2) {
      get(connection, c);
    } else if (c.is(1, "set") && c.count() == 4 && c.is(2, KEY_EVENTS)) {
      connection.requireWriter("config|set");
      byte[] command = KvCommand.encode(KvOp.SET_KEY_EVENTS, 0, KeyEvents.parse(c.text(3)), 0);
      connection.request(Request.of(KvOp.SET_KEY_EVENTS, Revision.HIDES_DUE_KEYS.mark(command)));
    } else {
      throw new CommandException(
          "ERR only CONFIG GET is there, and CONFIG SET of "
              + KEY_EVENTS
              + "; settings are in troupe.redis");
    }
  }

  private static void get(RedisConnection connection, RespCommand c) {
    Front front = connection.front();
    Map<String, Object> left = settings(front, front.portOf(connection.client()));
    List<byte[]> found = new ArrayList<>();
    boolean wantsEvents = false;
    for (int i = 2; i < c.count(); i++) {
      Predicate<String> pattern = ServerCommands.pattern(c, i);
      wantsEvents |= pattern.test(KEY_EVENTS);
      for (String name : left.keySet().stream().filter(pattern).toList()) {
        Collections.addAll(found, Resp.bulk(name), Resp.bulk(left.remove(name).toString()));
      }
    }
    if (wantsEvents) {
      connection.request(
          Request.of(
              KvOp.KEY_EVENTS,
              Revision.HIDES_DUE_KEYS.mark(KvCommand.encode(KvOp.KEY_EVENTS)),
              new WithKeyEvents(found)));
    } else {
      connection.reply(Resp.map(found));
    }
  }

  private record WithKeyEvents(List<byte[]> others) implements Request.Rendering {
    @Override
    public byte[] render(byte[] events) {
      return Resp.map(
          Stream.concat(others.stream(), Stream.of(Resp.bulk(KEY_EVENTS), events)).toList());
    }

    /** Monitoring asks for all settings, also without a leader. */
    @Override
    public byte[] without() {
      return others.isEmpty() ? null : Resp.map(others);
    }
  }

  /**
   * The settings that tools ask for, as they are here: no database file, every write in the log.
   */
  private static Map<String, Object> settings(Front front, int port) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("save", "");
    all.put("appendonly", "yes");
    all.put("databases", Databases.COUNT);
    all.put("appendfsync", "always");
    all.put("maxmemory", front.maxBytes());
    all.put("maxmemory-policy", "noeviction");
    all.put("maxclients", front.settings.maxConnections());
    all.put("proto-max-bulk-len", front.limits.maxValueBytes());
    all.put("port", port);
    all.put("timeout", 0);
    return all;
  }
}
