package dev.troupe.zookeeper.protocol;

/** Why a request failed, with the number that ZooKeeper's clients know. */
public enum ErrorCode {
  /** In a multi that failed: this operation would have succeeded. */
  OK(0),
  /** In a multi that failed: this operation was not tried. */
  RUNTIME_INCONSISTENCY(-2),
  /** The request is malformed or too large, or its answer would be too large. */
  MARSHALLING_ERROR(-5),
  UNIMPLEMENTED(-6),
  BAD_ARGUMENTS(-8),
  NO_NODE(-101),
  NO_AUTH(-102),
  BAD_VERSION(-103),
  NO_CHILDREN_FOR_EPHEMERALS(-108),
  NODE_EXISTS(-110),
  NOT_EMPTY(-111),
  INVALID_ACL(-114),
  AUTH_FAILED(-115),
  NO_WATCHER(-121),
  RECONFIG_DISABLED(-123),
  AUTHENTICATION_REQUIRED(-124),
  /** A hard quota, the space of the tree, or that of the watches. */
  QUOTA_EXCEEDED(-125);

  private final int code;

  ErrorCode(int code) {
    this.code = code;
  }

  /** Its number on the wire. */
  public int code() {
    return code;
  }
}
