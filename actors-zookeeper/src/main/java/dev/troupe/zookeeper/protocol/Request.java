package dev.troupe.zookeeper.protocol;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Optional;

/**
 * What a client asks within its session (§2.2). Data may be null, which is not the same as empty.
 */
public sealed interface Request {
  /** In the place of a version: whatever the znode has. */
  int ANY_VERSION = -1;

  /** Goes through the log. */
  sealed interface Write extends Request, KryoMessage {}

  /** Answered from the member's own tree. */
  sealed interface Read extends Request {}

  /** Concerns only the connection's watches. */
  sealed interface Watching extends Request {}

  /** The kinds of znodes. The ordinal is the number on the wire. */
  enum CreateMode {
    PERSISTENT,
    EPHEMERAL,
    PERSISTENT_SEQUENTIAL,
    EPHEMERAL_SEQUENTIAL,
    CONTAINER,
    TTL,
    TTL_SEQUENTIAL;

    public boolean isSequential() {
      return this == PERSISTENT_SEQUENTIAL
          || this == EPHEMERAL_SEQUENTIAL
          || this == TTL_SEQUENTIAL;
    }
  }

  /**
   * Makes a znode.
   *
   * @param ttl in milliseconds; -1 for the modes without one
   * @param withStat whether the answer has the znode's {@link Stat}
   */
  record Create(
      String path, byte[] data, List<Acl> acl, CreateMode mode, long ttl, boolean withStat)
      implements Write {}

  record Delete(String path, int version) implements Write {}

  record SetData(String path, byte[] data, int version) implements Write {}

  record SetAcl(String path, List<Acl> acl, int version) implements Write {}

  record Check(String path, int version) implements Write {}

  /** Creates, deletes, checks and changes of data: all with one zxid, or none. */
  record Multi(List<Write> operations) implements Write {}

  record CloseSession() implements Write {}

  record Exists(String path, boolean watch) implements Read {}

  record GetData(String path, boolean watch) implements Read {}

  record GetChildren(String path, boolean watch, boolean withStat) implements Read {}

  record GetAcl(String path) implements Read {}

  record GetAllChildrenNumber(String path) implements Read {}

  record GetEphemerals(String prefix) implements Read {}

  /** {@link GetData} and {@link GetChildren} on one version of the tree; each fails alone. */
  record MultiRead(List<Read> operations) implements Read {}

  /** Answered when the member has all that was committed before it (§4.4). */
  record Sync(String path) implements Read {}

  /**
   * Sets a session's watches again on a new connection.
   *
   * @param zxid the last that the client has seen; later changes fire at once
   */
  record SetWatches(
      long zxid,
      List<String> data,
      List<String> exist,
      List<String> children,
      List<String> persistent,
      List<String> recursive)
      implements Watching {}

  /** Sets a watch that stays when it fires. */
  record AddWatch(String path, boolean recursive) implements Watching {}

  /** Asks whether the connection has one of these watches, and may remove them. */
  record CheckWatches(String path, List<WatchKind> kinds, boolean remove) implements Watching {}

  record Ping() implements Request {}

  record Auth(String scheme, byte[] secret) implements Request {}

  /**
   * A step of a login by SASL, which the port has judged.
   *
   * @param user whom this step has proved
   */
  record Sasl(Response.Sasl answer, Optional<String> user) implements Request {}

  record WhoAmI() implements Request {}

  /** Bytes that the port could not take. They get this answer in their turn. */
  record Invalid(ErrorCode code) implements Request {}
}
