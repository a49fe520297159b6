package dev.troupe.raft.kv;

import org.apache.pekko.annotation.InternalApi;

/** The errors that only the state can tell. */
@InternalApi
public final class KvErrors {

  public static final byte[] MALFORMED =
      Resp.error("ERR the log holds what is no command of this version");
  static final byte[] NOT_AN_INTEGER = Resp.error("ERR value is not an integer or out of range");
  static final byte[] OVERFLOW = Resp.error("ERR increment or decrement would overflow");
  static final byte[] VALUE_TOO_LARGE =
      Resp.error("ERR the value would be larger than troupe.kv.max-value-bytes");
  static final byte[] REPLY_TOO_LARGE =
      Resp.error("ERR the reply would be larger than troupe.kv.max-reply-bytes");

  static final byte[] NOT_WATCHED =
      Resp.error("ERR the first WATCH of a store must go through its log");

  static final byte[] WRONG_TYPE = Resp.error(CommandException.wrongType().getMessage());
  static final byte[] NO_SUCH_KEY = Resp.error("ERR no such key");
  static final byte[] KEY_EXISTS = Resp.error("BUSYKEY Target key name already exists.");
  public static final byte[] NO_SCRIPT =
      Resp.error("NOSCRIPT No matching script. Please use EVAL.");
  public static final byte[] SCRIPT_REPLY_TOO_LARGE =
      Resp.error("ERR the script has run, but its reply is over troupe.kv.max-reply-bytes");

  private KvErrors() {}
}
