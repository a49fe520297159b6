package dev.troupe.craq.protocol;

import dev.troupe.craq.protocol.Write.Totals;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * All but the items. After a crash the store may hold newer items than this. The journal then has
 * their writes, so their keys are dirty until those are committed again.
 *
 * @param since that of the {@link Chain.Copy}
 * @param truncations how often the copy has replaced offered writes
 */
@Growing
public record SavedLog(
    long since,
    long committed,
    Totals totals,
    List<Sessions.Saved> sessions,
    List<Write> pending,
    long truncations)
    implements KryoMessage {
  public static SavedLog empty(long since, long committed) {
    return new SavedLog(since, committed, Totals.NONE, List.of(), List.of(), 0);
  }
}
