package dev.troupe.raft.kv.migration;

/**
 * A change of what the store's commands do. A bit in a command's flags asks for it, and the changes
 * of one release may share a bit. The Redis port sets all that apply to a command; an entry of an
 * earlier release lacks some, and is applied without them. The byte of flags is full, so the bits
 * from 8 on stand in the second number of EVAL, above its database.
 */
public enum Revision {
  /**
   * Any command, since 0.2: it sees no key whose deadline has come, also before the key's removal.
   * EXPIRETIME rounds. Without it, of over 4,096 keys that are due at once, some are still seen.
   */
  HIDES_DUE_KEYS(7),
  /**
   * EVAL, since 0.3: in a store of several groups the script also reaches the undeclared keys in
   * the slots of its declared ones, as in Redis Cluster.
   */
  REACHES_SLOTS(3),
  /**
   * EVAL, since 0.4: the script gets UNSUPPORTED for a command of Redis that the store lacks, and
   * NODB for keys after a refused SELECT.
   */
  STRICT_ERRORS(4),
  /**
   * Scripts, since 0.5: they have collections, databases and messages, five times the steps and
   * four times the memory, and are undone at a limit.
   */
  COLLECTIONS(5),
  /**
   * Scripts and transactions, since 0.6: the first refusal ends the run and undoes it, within one
   * limit of memory for the entry. Without it a refused command in a transaction fails alone.
   */
  ATTEMPTS(6),
  /**
   * Scripts and commands on collections, since 0.6: they have consumer groups, XINFO, BITCOUNT,
   * BITPOS and BITOP, and a stream counts the entries that were added.
   */
  GROUPS_AND_BITS(6),
  /**
   * Scripts, transactions and commands on collections, since 0.6: they may do more work, which is
   * counted more closely, and have larger replies. A script's stream entries are bounded as others.
   */
  MEASURED_LIMITS(6),
  /**
   * EVAL, from the cluster version 7 on: a refusal is known where it arises, and passes through
   * {@code pcall}. Without it, the {@linkplain RefusalTexts text of the script's error} decides.
   */
  TYPED_REFUSALS(8);

  private static final int DATABASE_BITS = 4;

  private final int bit;

  Revision(int bit) {
    this.bit = bit;
  }

  /** Its bit in a command's flags. */
  public int flag() {
    return 1 << bit;
  }

  /** Whether these flags ask for it. */
  public boolean isIn(int flags) {
    return (flags & flag()) != 0;
  }

  /** The flags from bit 8 on, of a script with this second number. */
  public static int flagsOfScript(long second) {
    return (int) (second >> DATABASE_BITS) << Byte.SIZE;
  }

  /** Asks for it in a command that is not submitted yet, and returns that command. */
  public byte[] mark(byte[] command) {
    if (bit < Byte.SIZE) {
      command[1] |= (byte) flag();
      return command;
    }
    int second = 3; // behind the first varint; it has one byte, whose lowest bit is the sign
    while (command[second - 1] < 0) {
      second++;
    }
    command[second] |= (byte) (flag() >> Byte.SIZE << DATABASE_BITS << 1);
    return command;
  }
}
