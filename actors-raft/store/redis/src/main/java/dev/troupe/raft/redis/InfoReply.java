package dev.troupe.raft.redis;

import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Renders the reply of INFO; its keyspace section needs the group's counts. */
final class InfoReply implements Request.Rendering {

  /** The version of Redis whose commands and replies were the model. */
  static final String COMPATIBLE_VERSION = "7.0.0";

  private final Front front;
  private final int port;
  private final Set<String> wanted = new TreeSet<>();

  InfoReply(Front front, int port, RespCommand c) {
    this.front = front;
    this.port = port;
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
  public byte[] render(byte[] counts) {
    String before = sections();
    return counts[0] == '-'
        ? Resp.bulk(before)
        : Resp.bulk(
            before + (before.isEmpty() ? "" : "\r\n") + "# Keyspace\r\n" + databases(counts));
  }

  private static String databases(byte[] counts) {
    ReplyWalk walk = new ReplyWalk(counts);
    long first = walk.step();
    StringBuilder lines = new StringBuilder();
    for (int number = 0; number < first / 2; number++) {
      lines.append(database(number, walk.step(), walk.step()));
    }
    return lines.toString();
  }

  /**
   * As Redis has it: no line for an empty database, and 0 for a mean of times to live that was not
   * reckoned.
   */
  private static String database(int number, long keys, long expiring) {
    return keys == 0
        ? ""
        : "db%s:keys=%s,expires=%s,avg_ttl=0\r\n".formatted(number, keys, expiring);
  }

  @Override
  public byte[] without() {
    return Resp.bulk(sections());
  }

  /** The reply at the Sentinel port, which has no sections about data. */
  byte[] ofSentinel(String section) {
    wanted.retainAll(Set.of("server", "clients", "stats", "cpu", "sentinel"));
    String before = sections();
    return Resp.bulk(
        wants("sentinel") ? before + (before.isEmpty() ? "" : "\r\n") + section : before);
  }

  private String sections() {
    return new InfoSections(front, port).text(wanted);
  }
}
