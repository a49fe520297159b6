package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import java.util.Collection;

/** Judges each reply that a client gets: its place in the order, its zxid and what it says. */
record ReplyJudge(ZooKeeperWorld world, Timeline timeline) {
  /**
   * Returns whether the reply is right.
   *
   * @param asked the connection's oldest request without a reply, or null
   * @param seen the zxid of the session's last reply, on any connection
   * @param behind the requests that were sent after it
   */
  boolean judge(SimLink link, Asked asked, Reply reply, long seen, Collection<Asked> behind) {
    boolean placed =
        world.require(
                asked != null && asked.xid == reply.xid(),
                "replies come in the order of the requests",
                () -> link + " has the reply to #" + reply.xid() + " in the place of " + asked)
            && world.require(
                reply.zxid() >= seen && timeline.at(reply.zxid()) != null,
                "no session reads back in time",
                () -> link + " " + asked + " shows zxid " + reply.zxid() + " after " + seen);
    if (!placed) {
      return false;
    } else if (asked.request instanceof Request.Write) {
      return write(link, asked, reply);
    } else if (asked.request instanceof Request.Read read) {
      Response right = timeline.at(reply.zxid()).read(link.session, read);
      return isRecent(link, asked, reply)
          && lacksLaterWrites(link, asked, reply, behind)
          && says(right, "a read shows the state of its zxid", link, asked, reply);
    }
    return true;
  }

  private boolean write(SimLink link, Asked asked, Reply reply) {
    return world.require(
            asked.outcome != null && asked.zxid == reply.zxid(),
            "a write is answered when it is executed, and with its zxid",
            () -> link + " " + asked + " has zxid " + reply.zxid() + ", not " + asked.zxid)
        && says(asked.outcome, "writes are linearizable", link, asked, reply);
  }

  private boolean isRecent(SimLink link, Asked asked, Reply reply) {
    boolean sync = asked.request instanceof Request.Sync;
    if (!sync && !world.linearizableReads) {
      world.countIf(reply.zxid() < asked.committed, Reached.READS_BEHIND_THE_GROUP);
      return true;
    }
    world.count(sync ? Reached.SYNCS : Reached.LINEARIZABLE_READS);
    return world.require(
        reply.zxid() >= asked.committed,
        "a sync or a linearizable read shows all that was committed before it",
        () -> link + " " + asked + " shows zxid " + reply.zxid() + ", not " + asked.committed);
  }

  private boolean lacksLaterWrites(SimLink link, Asked read, Reply reply, Collection<Asked> later) {
    for (Asked write : later) {
      if (write.outcome != null && !TreeModel.isRefusal(write.outcome)) {
        world.count(Reached.READS_BEFORE_A_PIPELINED_WRITE);
        return world.require(
            reply.zxid() < write.zxid,
            "a read does not see the write behind it",
            () -> link + " " + read + " sees " + write);
      }
    }
    return true;
  }

  private boolean says(Response right, String rule, SimLink link, Asked asked, Reply reply) {
    String said = TraceText.of(reply.response());
    return world.require(
        said.equals(TraceText.of(right)),
        rule,
        () -> link + " " + asked + " is answered with " + said + ", not " + TraceText.of(right));
  }
}
