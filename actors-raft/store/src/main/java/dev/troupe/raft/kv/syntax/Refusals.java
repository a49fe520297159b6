package dev.troupe.raft.kv.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/**
 * Tells the errors that Redis would not give, for a limit or a missing feature, from all others.
 * They get the codes TOOLARGE and UNSUPPORTED, because phpredis raises no exception for ERR.
 *
 * <p>Many of them begin with ERR where they arise. They must, since a script in an old log entry
 * may have stored the text. For the same reason a change here needs a new revision, and a new
 * refusal has its code from the start. Only the store's own errors may be judged here: a script can
 * give any text.
 */
public final class Refusals {
  private static final Pattern CODED = Pattern.compile("-(TOOLARGE|UNSUPPORTED|NODB) ");

  private static final Pattern LIMIT =
      errors(
          "the [a-z' ]+ troupe\\.kv\\.max-",
          "the product of the two lengths is over",
          "the script's commands are over",
          "a script may (add|publish) at most",
          "Script exceeded the limit of",
          "Error compiling script .*too many (local )?variables or (upvalues|values)");

  private static final Pattern MISSING =
      errors(
          "in a store of several groups",
          "a key cannot begin with",
          "the store evicts no keys",
          "Bad data format: the store",
          "unknown subcommand '(?i:help|stats|doctor|purge|malloc-stats|debug)' of (OBJECT|MEMORY|SCRIPT)");

  private static final int HEAD_BYTES = 256;

  private Refusals() {}

  private static Pattern errors(String... beginnings) {
    return Pattern.compile("-ERR (" + String.join("|", beginnings) + ")");
  }

  public static boolean isRefusal(byte[] reply) {
    return begins(coded(reply), CODED);
  }

  /** True for a refusal that begins with ERR. */
  public static boolean lacksCode(byte[] reply) {
    return begins(reply, LIMIT) || begins(reply, MISSING);
  }

  /** Gives a refusal its code, and returns any other reply as it is. */
  public static byte[] coded(byte[] reply) {
    String code = begins(reply, LIMIT) ? "TOOLARGE" : begins(reply, MISSING) ? "UNSUPPORTED" : null;
    return code == null ? reply : withCode(code, reply);
  }

  /** Puts a code in the place of an error's ERR. */
  public static byte[] withCode(String code, byte[] error) {
    return error(code + text(error).substring("ERR".length()));
  }

  /** The reply of a script or transaction that a refusal has ended. */
  public static byte[] undone(byte[] refusal, String what) {
    return error(text(coded(refusal)) + " (the " + what + " is undone)");
  }

  /** The line of an error reply. */
  public static String text(byte[] error) {
    return new String(error, 1, error.length - 3, ISO_8859_1);
  }

  private static byte[] error(String text) {
    return ("-" + text + "\r\n").getBytes(ISO_8859_1);
  }

  private static boolean begins(byte[] reply, Pattern error) {
    return reply.length > 0
        && reply[0] == '-'
        && error
            .matcher(new String(reply, 0, Math.min(reply.length, HEAD_BYTES), ISO_8859_1))
            .lookingAt();
  }
}
