package dev.troupe.raft.member;

import dev.troupe.raft.apply.DivergenceFound;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.RaftMessage;
import java.util.Optional;

/**
 * Tracks that a member's {@code SpeculativeMachine} cannot come to the acknowledged state. The
 * member still votes and keeps the log, but serves nobody until a snapshot replaces its state.
 */
public final class Divergence {

  private static final String REMEDY =
      ". It takes the state from a voter that has it. If none has, start one voter with the last"
          + " version of the application, and stop it in order once the group serves.";
  private static final String ACCEPT =
      " To accept what this version computes instead, start one voter with"
          + " troupe.raft.accept-changes-until.%s = %s";

  private final Member me;
  private Optional<DivergenceFound> found = Optional.empty();
  private long since;
  private long nextReport;

  Divergence(Member me) {
    this.me = me;
  }

  void onFound(DivergenceFound first, Optional<String> leader) {
    found = Optional.of(first);
    since = me.now();
    nextReport = since;
    me.context().getLog().warn(why(), first.cause().getCause());
    me.setup().observer().diverged(me.self(), why());
    leader.filter(other -> !other.equals(me.self())).ifPresent(this::report);
  }

  public boolean exists() {
    return found.isPresent();
  }

  public boolean hasLasted(long nanos) {
    return exists() && me.now() - since >= nanos;
  }

  /** A leader sends snapshots only once it has committed an entry, so that is not held up. */
  public boolean awaitsNewLeader() {
    return exists() && me.log().term(me.commitIndex()) != me.state().term();
  }

  void end() {
    found = Optional.empty();
  }

  /** A snapshot up to this index is of no use to the member. */
  public long reachableIndex() {
    return found.map(at -> at.inSnapshot() ? at.index() : at.index() - 1).orElse(me.commitIndex());
  }

  /** Asks the leader for a snapshot, at most once in a heartbeat's interval. */
  public void report(String leader) {
    if (exists() && me.now() - nextReport >= 0) {
      nextReport = me.now() + me.settings().heartbeatInterval().toNanos() / 2;
      me.send(
          leader,
          new RaftMessage.SnapshotNeeded(
              me.self(), me.state().term(), reachableIndex() + 1, found.get().inSnapshot()));
    }
  }

  public void explainTo(String client) {
    if (exists()) {
      me.sendToClient(client, new ClientMessage.NotServing(me.self(), why()));
    }
  }

  private String why() {
    String group = me.setup().group();
    return "member %s of group %s does not serve: %s"
            .formatted(me.self(), group, found.orElseThrow().cause().getMessage())
        + REMEDY
        + (found.get().canBeAccepted() ? ACCEPT.formatted(group, me.log().lastIndex()) : "");
  }
}
