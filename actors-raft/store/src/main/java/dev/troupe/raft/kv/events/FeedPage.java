package dev.troupe.raft.kv.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The reply to {@link KvOp#FEED}: consecutive events of one group. They are numbered by the log
 * alone, so a reader goes on at any member, and a replay tells nobody anything twice.
 *
 * @param timeMillis the clock of the member that answered
 * @param from the number of the first event; another than was asked for if those are gone
 * @param head the number that the group's next event will have
 */
public record FeedPage(long timeMillis, long from, long head, List<FeedEvent> events) {
  /** In place of a position: the reader wants only what comes later. */
  public static final long NOW = -1;

  /** In place of a position: the reply is an array of the groups that have feeds. */
  private static final long GROUPS = -2;

  /** Below the time after which a client asks again. */
  private static final long HOLD_MILLIS = 500;

  private static final int HEAD_ELEMENTS = 3;

  /** Asks for the events from a position on. A store of one group names it "". */
  public static byte[] query(String group, long position) {
    return query(group, position, 0);
  }

  /** Asks for the events behind this page; the member waits a while if there are none. */
  public byte[] nextQuery(String group, long position) {
    return query(group, position, timeMillis + HOLD_MILLIS);
  }

  private static byte[] query(String group, long position, long holdUntil) {
    return KvCommand.encode(KvOp.FEED, 0, position, holdUntil, group.getBytes(UTF_8));
  }

  public static byte[] groupsQuery() {
    return query("", GROUPS);
  }

  public static boolean isQuery(byte[] command) {
    return command.length > 0 && KvCommand.op(command) == KvOp.FEED;
  }

  /** The group that a query is for; empty if it asks for all their names. */
  public static Optional<String> groupOf(byte[] query) {
    KvReader ask = new KvReader();
    return ask.read(query) && ask.count() == 1 && !asksForGroups(ask)
        ? Optional.of(new String(ask.copy(0), UTF_8))
        : Optional.empty();
  }

  public static boolean asksForGroups(KvReader ask) {
    return ask.number() == GROUPS;
  }

  /** A member whose clock is far behind the last one's must not wait until it has caught up. */
  public static boolean mayWait(KvReader ask, long now) {
    return now < ask.second() && ask.second() - now <= HOLD_MILLIS;
  }

  public long end() {
    return from + events.size();
  }

  public byte[] toReply() {
    List<byte[]> all =
        new ArrayList<>(List.of(Resp.integer(timeMillis), Resp.integer(from), Resp.integer(head)));
    for (FeedEvent event : events) {
      Collections.addAll(
          all,
          Resp.bulk(event.name()),
          event.message() == null ? Resp.NULL : Resp.bulk(event.message()));
    }
    return Resp.array(all);
  }

  public static FeedPage of(byte[] reply) {
    List<byte[]> all = ReplyWalk.elements(reply);
    List<FeedEvent> events = new ArrayList<>();
    for (int i = HEAD_ELEMENTS; i < all.size(); i += 2) {
      byte[] message = all.get(i + 1);
      events.add(
          new FeedEvent(
              ReplyWalk.text(all.get(i)), Resp.isNull(message) ? null : ReplyWalk.text(message)));
    }
    return new FeedPage(
        new ReplyWalk(all.get(0)).step(),
        new ReplyWalk(all.get(1)).step(),
        new ReplyWalk(all.get(2)).step(),
        events);
  }
}
