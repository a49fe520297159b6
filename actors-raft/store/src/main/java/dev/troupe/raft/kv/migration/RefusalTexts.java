package dev.troupe.raft.kv.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/** Knows the refusals of a script without {@link Revision#TYPED_REFUSALS} by its last error. */
public final class RefusalTexts {
  private static final int HEAD_BYTES = 256;

  private static final Pattern LIMIT =
      Pattern.compile("-ERR \\S+ Cannot serialise, excessive nesting \\(201\\)");

  private static final Pattern MISSING =
      Pattern.compile(
          "-ERR (Internal error of the script engine"
              + "|Unknown Redis command called from script: '(?i:info|cluster|command|pubsub|lastsave|lolwut|slowlog"
              + "|hexpire|hexpireat|hexpiretime|hgetdel|hgetex|hpersist|hpexpire|hpexpireat|hpexpiretime"
              + "|hpttl|hsetex|httl|geosearch|geosearchstore|fcall|fcall_ro|sort_ro|spublish)'"
              + "|\\S+ Script attempted to access nonexistent global variable '(coroutine|load|getfenv|setfenv|newproxy|gcinfo|arg)'"
              + "|\\S+ attempt to call field '(dump|new|acl_check_cmd)' \\(a nil"
              + "|\\S+ integral size \\d+ is larger than limit of 8)");

  private RefusalTexts() {}

  /** The code of the refusal; null if the reply is none. */
  public static String code(byte[] reply) {
    if (reply[0] != '-') {
      return null;
    }
    String head = new String(reply, 0, Math.min(reply.length, HEAD_BYTES), ISO_8859_1);
    return LIMIT.matcher(head).lookingAt()
        ? "TOOLARGE"
        : MISSING.matcher(head).lookingAt() ? "UNSUPPORTED" : null;
  }
}
