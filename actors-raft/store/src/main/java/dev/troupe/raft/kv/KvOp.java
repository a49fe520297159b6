package dev.troupe.raft.kv;

import org.apache.pekko.annotation.InternalApi;

/** What a {@link KvCommand} does. The codes are in logs and never change their meaning. */
public enum KvOp {
  GET(1, Kind.BULKY_QUERY),
  MGET(2, Kind.BULKY_QUERY),
  STRLEN(3, Kind.QUERY),
  GETRANGE(4, Kind.BULKY_QUERY),
  EXISTS(5, Kind.QUERY),
  TTL(6, Kind.QUERY),
  TYPE(7, Kind.QUERY),
  SCAN(8, Kind.BULKY_QUERY),
  KEYS(9, Kind.BULKY_QUERY),
  DBSIZE(10, Kind.QUERY),

  /** The versions of keys; the first one of a store must go through its log. */
  WATCH(11, Kind.QUERY),

  /** {@link #EXEC} with queries alone. */
  EXEC_QUERIES(12, Kind.BULKY_QUERY),
  /**
   * A page of a backup. The number is an id of the client's choice, the second a cursor: 0 holds
   * the state fast, a negative one lets it go. The reply has the state's log time and number of
   * keys, the next cursor (0 at the end), and the page's number of keys and {@link BackupFile}
   * records.
   */
  BACKUP(31, Kind.BULKY_QUERY),
  SET(32, Kind.COMMAND),
  GETDEL(33, Kind.COMMAND),
  GETEX(34, Kind.COMMAND),
  APPEND(35, Kind.COMMAND),
  SETRANGE(36, Kind.COMMAND),
  DEL(37, Kind.COMMAND),
  INCRBY(38, Kind.COMMAND),
  MSET(39, Kind.COMMAND),
  MSETNX(40, Kind.COMMAND),
  EXPIRE(41, Kind.COMMAND),
  PERSIST(42, Kind.COMMAND),
  FLUSH(43, Kind.COMMAND),
  CAS(44, Kind.COMMAND),

  /**
   * A transaction. Its arguments are, for each watched key, the key and its version, then the
   * commands, each as it would stand in the log by itself; its second number is how many keys are
   * watched, the first the largest reply, in bytes. The reply is an array, or null where a watched
   * key has changed.
   */
  EXEC(45, Kind.COMMAND),

  /** The number chooses the key. */
  RANDOMKEY(13, Kind.BULKY_QUERY),
  TIME(14, Kind.QUERY),
  GETBIT(15, Kind.QUERY),
  LCS(16, Kind.BULKY_QUERY),
  DUMP(17, Kind.BULKY_QUERY),
  ENCODING(18, Kind.QUERY),
  REFCOUNT(19, Kind.QUERY),
  MEMORY(20, Kind.QUERY),
  SCRIPT_EXISTS(21, Kind.QUERY),
  RENAME(46, Kind.COMMAND),
  COPY(47, Kind.COMMAND),
  INCRBYFLOAT(48, Kind.COMMAND),
  SETBIT(49, Kind.COMMAND),
  RESTORE(50, Kind.COMMAND),
  /**
   * A script. Its arguments are the limits of its commands, its source or digest, as many keys as
   * the number says, and its own arguments.
   */
  EVAL(51, Kind.COMMAND),
  SCRIPT_LOAD(52, Kind.COMMAND),
  SCRIPT_FLUSH(53, Kind.COMMAND),

  /** How many keys a slot has. The number is the slot. */
  COUNT_IN_SLOT(22, Kind.QUERY),
  /**
   * Some keys of a slot. The number is the slot, the second how many at most; the argument is the
   * largest reply, as four bytes.
   */
  KEYS_IN_SLOT(23, Kind.BULKY_QUERY),
  /** A query on collections. Its arguments are its words, the number is the largest reply. */
  @InternalApi
  COLLECTION_QUERY(24, Kind.QUERY),
  /** Like {@link #COLLECTION_QUERY}, for a command that may write or publish. */
  @InternalApi
  COLLECTION_WRITE(54, Kind.COMMAND),
  /** The messages and hints of a group from a position on. */
  @InternalApi
  FEED(25, Kind.BULKY_QUERY),
  /** For each database, its keys and how many of them expire. */
  @InternalApi
  DATABASES(26, Kind.QUERY),
  /** Answers with its argument; it stands for a command that another group executes. */
  @InternalApi
  REPLY(27, Kind.QUERY),
  /** The setting {@code notify-keyspace-events}. */
  @InternalApi
  KEY_EVENTS(28, Kind.QUERY),
  /** Changes that setting to the number. */
  @InternalApi
  SET_KEY_EVENTS(55, Kind.COMMAND),
  /**
   * A node's {@linkplain dev.troupe.raft.kv.events.SubscriberCounts#report report} of its
   * subscribers.
   */
  @InternalApi
  SUBSCRIBERS(63, Kind.COMMAND);

  private enum Kind {
    QUERY,
    BULKY_QUERY,
    COMMAND
  }

  private static final KvOp[] BY_CODE = new KvOp[64];

  static {
    for (KvOp op : values()) {
      BY_CODE[op.code] = op;
    }
  }

  private final int code;
  private final Kind kind;

  KvOp(int code, Kind kind) {
    this.code = code;
    this.kind = kind;
  }

  boolean runsCommands() {
    return this == EVAL || this == EXEC || this == EXEC_QUERIES;
  }

  boolean isOfCollections() {
    return this == COLLECTION_QUERY || this == COLLECTION_WRITE;
  }

  int code() {
    return code;
  }

  /** True if it changes nothing, and may so be asked by {@link KvStateMachine#query}. */
  public boolean isQuery() {
    return kind != Kind.COMMAND;
  }

  /** True if it is a query whose reply may be as large as values are. */
  public boolean isBulkyQuery() {
    return kind == Kind.BULKY_QUERY;
  }

  /** Null if there is none by this code. */
  static KvOp byCode(int code) {
    return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
  }
}
