package dev.troupe.raft.client;

import dev.troupe.raft.Call;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.CommandParts;
import java.util.Arrays;

/** A command that a client has taken and not yet answered. */
final class Pending {

  private static final long NEVER = -1;

  private final long id;
  private final Call call;
  private final long deadline;
  private final long firstId;
  private final int from;
  private final int to;
  private long firstEpoch = NEVER;
  private long lastEpoch = NEVER;
  private long lastFrame;
  private long sentAt;

  Pending(long id, Call call, long deadline) {
    this(id, call, deadline, id, 0, call.payload().length);
  }

  /** A part of a large command; the last one has no bytes, and stands for the whole. */
  Pending(long id, Call call, long deadline, long firstId, int from, int to) {
    this.firstId = firstId;
    this.from = from;
    this.to = to;
    this.id = id;
    this.call = call;
    this.deadline = deadline;
  }

  long id() {
    return id;
  }

  Call call() {
    return call;
  }

  long deadline() {
    return deadline;
  }

  /** The number of its command's first part, or else its own. */
  long firstId() {
    return firstId;
  }

  /** True if a later one has the outcome of its call. */
  boolean isPart() {
    return to > from && to - from < call.payload().length;
  }

  /** A client numbers parts in its own session, whatever the call's is. */
  boolean isInOwnSession() {
    return isPart() || call.session() == Call.NO_SESSION;
  }

  Entry.Kind kind() {
    if (isPart()) {
      return Entry.Kind.PART;
    } else if (firstId < id) {
      return Entry.Kind.OF_PARTS;
    }
    return call.kind() == Call.Kind.OPEN_SESSION ? Entry.Kind.OPEN_SESSION : Entry.Kind.COMMAND;
  }

  byte[] payload(long ownSession) {
    return switch (kind()) {
      case PART -> Arrays.copyOfRange(call.payload(), from, to);
      case OF_PARTS -> new CommandParts(ownSession, firstId, id).toBytes();
      default -> call.payload();
    };
  }

  int bytes() {
    return Entry.OVERHEAD + to - from;
  }

  void sentIn(long epoch, long frame, long now) {
    sentAt = now;
    if (firstEpoch == NEVER) {
      firstEpoch = epoch;
    }
    lastEpoch = epoch;
    lastFrame = frame;
  }

  /** It may have been proposed. */
  boolean wasSent() {
    return firstEpoch != NEVER;
  }

  /** It may have been proposed in an epoch before this one. */
  boolean wasSentBefore(long epoch) {
    return firstEpoch != NEVER && firstEpoch < epoch;
  }

  /** When it was sent last. */
  long sentAt() {
    return sentAt;
  }

  boolean isInflight(long epoch) {
    return lastEpoch == epoch;
  }

  /** This frame of the epoch and all after it were not taken. */
  void refused(long epoch, long frame) {
    if (lastEpoch == epoch && lastFrame >= frame && firstEpoch == epoch) {
      firstEpoch = NEVER; // sent once, and certainly not proposed
    }
  }
}
