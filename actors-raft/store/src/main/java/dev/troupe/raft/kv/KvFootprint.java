package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.migration.Revision;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** What a {@link KvCommand} touches. Bytes that are no command touch nothing. */
@InternalApi
public final class KvFootprint {
  /** A key, and whether the command may need the bytes of its value. */
  public record Use(byte[] key, boolean readsValue) {}

  private static final byte[] PUBLISH = "publish".getBytes(ISO_8859_1);

  private final List<Use> keys = new ArrayList<>(1);
  private final List<byte[]> digests = new ArrayList<>(0);
  private final List<Integer> slots = new ArrayList<>(0);
  private KvOp op = KvOp.EXEC;
  private long number;
  private long second;
  private boolean wholeStore;
  private boolean runsScript;
  private boolean ofCollections;

  private KvFootprint() {}

  public static KvFootprint of(byte[] command) {
    KvFootprint footprint = new KvFootprint();
    KvReader reader = new KvReader();
    if (reader.read(command)) {
      footprint.op = reader.op();
      footprint.number = reader.number();
      footprint.second = reader.second();
      footprint.add(reader);
      if (reader.op() == KvOp.EXEC || reader.op() == KvOp.EXEC_QUERIES) {
        footprint.addTransaction(reader);
      }
    }
    return footprint;
  }

  private void addTransaction(KvReader all) {
    KvReader one = new KvReader();
    addKeys(all, 0, 2 * all.second(), 2, false);
    for (int i = 0; i < all.count(); i++) {
      if (i / 2 >= all.second() && one.read(all, i)) {
        add(one);
      }
    }
  }

  private void add(KvReader ask) {
    wholeStore |= KeyPositions.isOfWholeStore(ask.op());
    ofCollections |= ask.op().isOfCollections();
    if (ask.op() == KvOp.SCRIPT_EXISTS) {
      digests.addAll(ask.arguments());
    } else if (ask.op() == KvOp.EVAL) {
      addScript(ask);
    } else if (ask.op() == KvOp.COLLECTION_WRITE && ask.count() == 3 && ask.is(0, PUBLISH)) {
      keys.add(new Use(ask.copy(1), false)); // so one group orders the messages of a channel
    } else {
      for (int at : KeyPositions.of(ask)) {
        keys.add(new Use(ask.copy(at), readsValue(ask, at)));
      }
    }
  }

  private static boolean readsValue(KvReader ask, int argument) {
    return switch (ask.op()) {
      case DEL, EXISTS, WATCH, MSET, MSETNX -> false;
      case RENAME, COPY -> argument == 0;
      case SET, RESTORE, TTL, TYPE -> ask.isBulky();
      default -> true;
    };
  }

  private void addScript(KvReader ask) {
    runsScript = true;
    int before = keys.size();
    addKeys(ask, KvCommand.FIRST_SCRIPT_KEY, KvCommand.FIRST_SCRIPT_KEY + ask.number(), 1, true);
    if (ask.has(Revision.REACHES_SLOTS)) {
      keys.subList(before, keys.size()).forEach(use -> slots.add(Slots.of(use.key())));
    }
    if (ask.has(KvCommand.BY_DIGEST) && ask.count() > 1) {
      digests.add(ask.copy(1));
    }
  }

  private void addKeys(KvReader ask, int from, long to, int step, boolean readsValue) {
    for (int i = from; i < Math.min(to, ask.count()); i += step) {
      keys.add(new Use(ask.copy(i), readsValue));
    }
  }

  public KvOp op() {
    return op;
  }

  /** The first of the command's two numbers. */
  public long number() {
    return number;
  }

  public long second() {
    return second;
  }

  /** Of a script, those that it declares. A key may stand several times. */
  public List<Use> keys() {
    return keys;
  }

  /** The slots in which its scripts may use any key. A slot may stand several times. */
  public List<Integer> slots() {
    return slots;
  }

  /** The scripts that it names by their SHA-1. */
  public List<byte[]> digests() {
    return digests;
  }

  /** True if it, or a command of its transaction, is about all keys or all scripts. */
  public boolean isOfWholeStore() {
    return wholeStore;
  }

  public boolean runsScript() {
    return runsScript;
  }

  /** True if it, or a command of its transaction, is one on collections. */
  public boolean isOfCollections() {
    return ofCollections;
  }
}
