package dev.troupe.raft.kv.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.script.ScriptEngine;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The sources of scripts by their SHA-1: replicated state. The least recently used go when it is
 * full. Its bounds are no settings, as all members must forget the same scripts.
 */
public final class ScriptCache {

  public static final int MOST_SCRIPTS = 4096;
  static final int MOST_BYTES = 8 << 20;

  private final Map<String, byte[]> sources = new LinkedHashMap<>();
  private long bytes;

  /** Returns the digest. */
  public String add(byte[] source) {
    String digest = ScriptEngine.sha1(source);
    if (sources.remove(digest) == null) {
      bytes += source.length;
    }
    sources.put(digest, source);
    Iterator<byte[]> oldest = sources.values().iterator();
    while (sources.size() > MOST_SCRIPTS || bytes > MOST_BYTES && sources.size() > 1) {
      bytes -= oldest.next().length;
      oldest.remove();
    }
    return digest;
  }

  /** Null if it is not there. Changes the order, so it is not for queries. */
  public byte[] use(byte[] digest) {
    String name = name(digest);
    byte[] source = sources.remove(name);
    if (source != null) {
      sources.put(name, source);
    }
    return source;
  }

  /** The same for queries. */
  public byte[] peek(byte[] digest) {
    return sources.get(name(digest));
  }

  public boolean has(byte[] digest) {
    return sources.containsKey(name(digest));
  }

  public int size() {
    return sources.size();
  }

  public void clear() {
    sources.clear();
    bytes = 0;
  }

  /** The least recently used first. */
  public List<byte[]> sources() {
    return List.copyOf(sources.values());
  }

  private static String name(byte[] digest) {
    return new String(digest, ISO_8859_1).toLowerCase(Locale.ROOT);
  }
}
