package dev.troupe.raft.log;

import dev.troupe.raft.Configuration;
import java.util.Collection;

/**
 * One entry of the log (Figure 2); its index is its place.
 *
 * @param term the term in which a leader received it
 * @param timeMillis log time: the leader's clock, never less than the stamp of the entry before
 * @param kind what applying it means
 * @param session the client session it belongs to (§8), 0 for none
 * @param sequence its number within the session, or else a {@link #groupId}
 * @param acknowledged the client has the replies up to this sequence number
 * @param command the command for the state machine, or what else the kind says: the name for {@link
 *     Kind#OPEN_SESSION}, a {@link Configuration}
 */
public record Entry(
    long term,
    long timeMillis,
    Kind kind,
    long session,
    long sequence,
    long acknowledged,
    byte[] command) {

  /** Of a member that knows no id yet, and of an entry that proposes none. */
  public static final long NO_GROUP_ID = 0;

  /** What applying an entry means. The order is part of the format: append only. */
  public enum Kind {
    /**
     * A new leader's first entry, by which it learns what is committed (§8). Its command is the
     * {@link SessionLimits} that hold from there on, or empty if it changes none.
     */
    NO_OP,
    /** A command for the state machine. */
    COMMAND,
    /** Opens or resumes a client session. */
    OPEN_SESSION,
    /**
     * Its time lets what is due expire. It may also carry the outcomes of the commands behind it
     * ({@code SpeculativeMachine}).
     */
    TICK,
    /** Who is in the group from here on (§6). */
    CONFIGURATION,
    /** A part of a large command, which its session keeps. */
    PART,
    /** A command for the state machine, of which the entry has only the {@code CommandParts}. */
    OF_PARTS
  }

  /** Rough cost of an entry beside its command, in memory and on the wire, in bytes. */
  public static final int OVERHEAD = 64;

  private static final byte[] NOTHING = {};

  public static Entry noOp(long term, long timeMillis, SessionLimits limits) {
    return new Entry(term, timeMillis, Kind.NO_OP, 0, 0, 0, limits.toBytes());
  }

  public static Entry tick(long term, long timeMillis) {
    return new Entry(term, timeMillis, Kind.TICK, 0, 0, 0, NOTHING);
  }

  public static Entry outcomes(long term, long timeMillis, byte[] outcomes) {
    return new Entry(term, timeMillis, Kind.TICK, 0, 0, 0, outcomes);
  }

  public static Entry configuration(long term, long timeMillis, Configuration configuration) {
    return new Entry(term, timeMillis, Kind.CONFIGURATION, 0, 0, 0, configuration.bytes());
  }

  /** The id that a leader proposes for its group ({@code GroupIdRules}). */
  public long groupId() {
    return kind == Kind.NO_OP || kind == Kind.CONFIGURATION ? sequence : NO_GROUP_ID;
  }

  public Entry withGroupId(long id) {
    return new Entry(term, timeMillis, kind, session, id, acknowledged, command);
  }

  public boolean hasOutcomes() {
    return kind == Kind.TICK && command.length > 0;
  }

  public Entry withCommand(byte[] other) {
    return new Entry(term, timeMillis, kind, session, sequence, acknowledged, other);
  }

  public Entry notBefore(long time) {
    return time <= timeMillis
        ? this
        : new Entry(term, time, kind, session, sequence, acknowledged, command);
  }

  public int bytes() {
    return OVERHEAD + command.length;
  }

  /** Of all of them. */
  public static int bytes(Collection<Entry> entries) {
    int bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.bytes();
    }
    return bytes;
  }
}
