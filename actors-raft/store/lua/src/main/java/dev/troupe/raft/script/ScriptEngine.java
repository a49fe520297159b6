package dev.troupe.raft.script;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs Lua scripts as Redis 7 does. A reply depends on the arguments and on the answers of the
 * commands alone. An engine holds only a cache of compiled scripts, and threads may share it.
 */
public final class ScriptEngine {
  /** What {@code redis.call} calls. */
  @FunctionalInterface
  public interface Commands {
    /**
     * Executes a command and returns its reply in RESP 2 or 3, as {@code protocol} says. A refusal
     * is an error reply. An exception is a fault of the caller's own, and passes through the
     * engine.
     */
    byte[] call(List<byte[]> argv, int protocol);
  }

  /**
   * What is known of a script before it runs.
   *
   * @param error why it cannot run, as in {@code ERR Error compiling ...}, a char for a byte; or
   *     null
   * @param shebang whether it starts with {@code #!lua}
   * @param flags the flags of that line
   */
  public record Checked(String error, boolean shebang, Set<String> flags) {
    /** Whether the script has promised not to write. {@link Commands} must hold it to that. */
    public boolean noWrites() {
      return flags.contains("no-writes");
    }
  }

  private static final int CACHED_SCRIPTS = 500;
  private static final int CACHED_BYTES = 1 << 20;

  private final Map<String, Script> cache = new LinkedHashMap<>(16, 0.75f, true);
  private int cachedBytes;

  /** The name of a script: 40 hexadecimal digits in lower case. */
  public static String sha1(byte[] source) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JVM has SHA-1", e);
    }
  }

  /** Compiles a script on a shared budget. A run on the same budget does not pay for that again. */
  public Checked check(byte[] source, Budget budget) {
    return compiled(source, budget).checked();
  }

  /**
   * Runs a script on a budget that it shares with others, such as those of one transaction. Each
   * failure of the script, at compile time too, is an error reply.
   *
   * @param seed where {@code math.random} starts
   * @param protocol 2 or 3: the version of RESP that the client speaks
   * @return one reply in RESP
   * @throws Refusal if the budget {@linkplain Budget#raiseRefusals raises} them
   */
  public byte[] run(
      byte[] source,
      List<byte[]> keys,
      List<byte[]> args,
      long seed,
      int protocol,
      Commands commands,
      Budget budget) {
    Script script = compiled(source, budget);
    if (script.checked().error() != null) return ReplyWriter.error(script.checked().error());
    return new Run(budget, seed, commands).reply(script, keys, args, protocol);
  }

  private Script compiled(byte[] source, Budget budget) {
    if (source.length > Script.MAX_BYTES) return Script.TOO_LONG;
    try {
      budget.lookUp(source.length);
      String text = Values.text(source);
      Script script = budget.compiled.get(text);
      if (script == null) {
        script = cached(text);
        // Paid whether the script was cached or not: the cache differs between replicas.
        budget.steps(script.steps());
        budget.compiled.put(text, script);
      }
      return script;
    } catch (Budget.Exceeded e) {
      return Script.refused(e.getMessage(), 0);
    }
  }

  private Script cached(String text) {
    synchronized (cache) {
      Script known = cache.get(text);
      if (known != null) return known;
    }
    Script script = Script.compile(text);
    synchronized (cache) {
      if (cache.put(text, script) == null) cachedBytes += text.length();
      var oldest = cache.keySet().iterator();
      while (cache.size() > CACHED_SCRIPTS || cachedBytes > CACHED_BYTES) {
        cachedBytes -= oldest.next().length();
        oldest.remove();
      }
    }
    return script;
  }
}
