package dev.troupe.shards;

import dev.troupe.raft.kv.Slots;
import java.util.function.IntPredicate;
import org.apache.pekko.annotation.InternalApi;

/** The store has 64 shards of 256 slots each. A set of shards is a {@code long}, a bit for each. */
public final class Shards {
  public static final int COUNT = Long.SIZE;

  /** The group that has all shards at first. */
  public static final String FIRST_GROUP = "kv";

  /** The group of the shard controller. */
  public static final String CONTROLLER = "shards";

  /** Until the store is spread, each costs every voter a member, also after it has left. */
  public static final int MOST_GROUPS = 16;

  /** In a spread store each shard can have a group of its own. */
  public static final int MOST_SPREAD_GROUPS = COUNT;

  @InternalApi public static final long ALL = -1;

  /** Of one shard. */
  public static final int SLOTS = Slots.COUNT / COUNT;

  private Shards() {}

  /** The shard of a key. */
  public static int of(byte[] key) {
    return ofSlot(Slots.of(key));
  }

  public static int ofSlot(int slot) {
    return slot / SLOTS;
  }

  public static int firstSlot(int shard) {
    return shard * SLOTS;
  }

  /** The groups are kv, kv2, kv3 and so on; the first has the number 1. */
  public static String group(int number) {
    return number == 1 ? FIRST_GROUP : FIRST_GROUP + number;
  }

  @InternalApi
  public static boolean staysOnVoters(String group) {
    return group.equals(FIRST_GROUP) || group.equals(CONTROLLER);
  }

  @InternalApi
  public static long bit(int shard) {
    return 1L << shard;
  }

  @InternalApi
  public static boolean has(long shards, int shard) {
    return (shards & bit(shard)) != 0;
  }

  /** The shards whose first slot is among these. */
  @InternalApi
  public static long ofSlots(IntPredicate slots) {
    long shards = 0;
    for (int shard = 0; shard < COUNT; shard++) {
      shards |= slots.test(firstSlot(shard)) ? bit(shard) : 0;
    }
    return shards;
  }

  @InternalApi
  public static int[] each(long shards) {
    int[] each = new int[Long.bitCount(shards)];
    long left = shards;
    for (int i = 0; i < each.length; i++) {
      each[i] = Long.numberOfTrailingZeros(left);
      left &= left - 1;
    }
    return each;
  }
}
