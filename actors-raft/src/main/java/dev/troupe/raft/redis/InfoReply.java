package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.Resp;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** What INFO tells, by sections; the keyspace section needs the group's answer to DBSIZE. */
final class InfoReply implements Request.Rendering {

  /** The version of Redis whose commands and replies were the model. */
  static final String COMPATIBLE_VERSION = "7.0.0";

  private final Front front;
  private final int port;
  private final IntPredicate slots;
  private final Set<String> wanted = new TreeSet<>();

  /** {@code slots} are those that the keyspace section is about. */
  InfoReply(Front front, int port, IntPredicate slots, RespCommand c) {
    this.front = front;
    this.port = port;
    this.slots = slots;
    if (c.count() == 1) {
      want("default");
    }
    for (int i = 1; i < c.count(); i++) {
      want(c.excerpt(i).toLowerCase(Locale.ROOT));
    }
  }

  private void want(String name) {
    for (String section : InfoSections.NAMES) {
      if (name.equals(section)
          || name.equals("all")
          || name.equals("everything")
          || name.equals("default") && !section.equals("commandstats")) {
        wanted.add(section);
      }
    }
  }

  boolean wants(String section) {
    return wanted.contains(section);
  }

  @Override
  public byte[] render(byte[] dbsize) {
    String keys = new String(dbsize, 1, dbsize.length - 3, ISO_8859_1);
    String before = sections();
    return Resp.bulk(before + (before.isEmpty() ? "" : "\r\n") + "# Keyspace\r\n" + database(keys));
  }

  /**
   * As Redis has it: no line for an empty database, and 0 for a mean of times to live that was not
   * reckoned. How many keys expire is what this node's member knows, as with their memory.
   */
  private String database(String keys) {
    return keys.equals("0")
        ? ""
        : "db0:keys=%s,expires=%s,avg_ttl=0\r\n".formatted(keys, front.usage.expiring(slots));
  }

  @Override
  public byte[] without() {
    return Resp.bulk(sections());
  }

  private String sections() {
    return new InfoSections(front, port).text(wanted);
  }
}
