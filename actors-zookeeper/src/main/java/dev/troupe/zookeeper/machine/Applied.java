package dev.troupe.zookeeper.machine;

import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.tree.Change;
import dev.troupe.zookeeper.tree.DataTree;
import java.util.List;

/**
 * One step of the state machine, as its member's server learns of it.
 *
 * @param tree after the step
 * @param changes what the step has changed, in order
 */
public record Applied(DataTree tree, List<Change> changes, Cause cause) {

  /** What else the server needs to know. */
  public sealed interface Cause {}

  /** A session belongs to a new connection. */
  public record Attached(Session session) implements Cause {}

  /** A connection asked for a session that is over, or with the wrong password. */
  public record Unknown(Origin origin) implements Cause {}

  /** A connection cannot go on, for a reason that is not its client's session. */
  public record Rejected(Origin origin, String why) implements Cause {}

  /** A write has its response; {@code overQuota} is the path of an exceeded soft quota, or null. */
  public record Answered(Origin origin, Response response, String overQuota) implements Cause {}

  public record Touched(long server, long number) implements Cause {}

  public record Expired(long session) implements Cause {}

  /** Changes that concern no session. */
  record Changed() implements Cause {}

  /** Steps are missing before this tree, so watches and answers are missing too. */
  public record Skipped() implements Cause {}
}
