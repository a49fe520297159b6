package dev.troupe.raft.kv.scripting;

import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.script.ScriptEngine;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The scripts that a connection has sent, and that a refusal may have kept from the store's cache.
 * ioredis sends a source once on a connection, and from then on only its digest. In a transaction
 * it does not mend NOSCRIPT, and Bull does not even see it, so all later bulks would be lost.
 */
public final class UnloadedScripts {
  private static final int MAX_BYTES = 256 << 10;
  private static final int OVERHEAD = 256;

  private final Map<String, byte[]> sources = new HashMap<>();
  private Set<String> queued = new HashSet<>();
  private byte[] last;
  private int bytes;

  /** Returns the digest. */
  public String add(byte[] source) {
    String digest = ScriptEngine.sha1(source);
    if (bytes < MAX_BYTES && sources.putIfAbsent(digest, source) == null) {
      bytes += OVERHEAD + source.length;
    }
    return digest;
  }

  /** Takes any command of a transaction. The first EVALSHA of such a script becomes an EVAL. */
  public byte[] queue(byte[] command) {
    KvReader ask = KvCommand.op(command) == KvOp.EVAL ? new KvReader() : null;
    if (ask == null || !ask.read(command)) {
      return command;
    }
    byte[] script = ask.copy(1);
    if (!ask.has(KvCommand.BY_DIGEST)) {
      if (!Arrays.equals(script, last)) {
        isFirstUse(add(script));
        last = script;
      }
      return command;
    }
    String digest = new String(script, StandardCharsets.ISO_8859_1);
    if (!isFirstUse(digest)) {
      return command;
    }
    byte[][] arguments = ask.arguments().toArray(byte[][]::new);
    arguments[1] = sources.get(digest);
    return KvCommand.encode(
        KvOp.EVAL, ask.flags() & ~KvCommand.BY_DIGEST, ask.wholeNumber(), ask.second(), arguments);
  }

  private boolean isFirstUse(String digest) {
    return sources.containsKey(digest) && queued.add(digest);
  }

  /** Returns the digests of the sources that the transaction has. */
  public Set<String> endTransaction() {
    Set<String> digests = queued;
    queued = new HashSet<>();
    last = null;
    return digests;
  }

  /** Their transaction has run. */
  public void loaded(Set<String> digests) {
    for (String digest : digests) {
      byte[] source = sources.remove(digest);
      bytes -= source == null ? 0 : OVERHEAD + source.length;
    }
  }
}
