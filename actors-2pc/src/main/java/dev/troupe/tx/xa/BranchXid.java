package dev.troupe.tx.xa;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.tx.TxId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.transaction.xa.Xid;

/**
 * The name of a branch in its database. The global id is the mark in 16 hex digits, a dot and the
 * transaction: at most 62 of XA's 64 bytes. The qualifier is the site, at most 48. PostgreSQL's
 * driver makes at most 160 of the server's 199 characters of them.
 *
 * @param mark the identity of the coordinator, or {@link #UNMARKED}
 */
public record BranchXid(long mark, TxId id, String site) implements Xid {

  /** Of a branch that names no coordinator: its global id is the transaction alone. */
  public static final long UNMARKED = 0;

  private static final int UNMARKED_FORMAT = 0x54727832;

  private static final int MARKED_FORMAT = 0x54727833;

  /** Empty for a branch of another site, or of another kind of transaction manager. */
  public static Optional<BranchXid> parse(Xid xid, String site) {
    boolean marked = xid.getFormatId() == MARKED_FORMAT;
    if (!(marked || xid.getFormatId() == UNMARKED_FORMAT)
        || !Arrays.equals(xid.getBranchQualifier(), site.getBytes(US_ASCII))) {
      return Optional.empty();
    }
    String global = new String(xid.getGlobalTransactionId(), US_ASCII);
    int dot = global.indexOf('.');
    try {
      long mark = marked ? HexFormat.fromHexDigitsToLong(global, 0, dot) : UNMARKED;
      return Optional.of(new BranchXid(mark, TxId.parse(global.substring(dot + 1)), site))
          .filter(own -> own.getFormatId() == xid.getFormatId())
          .filter(own -> Arrays.equals(own.getGlobalTransactionId(), xid.getGlobalTransactionId()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException notOurs) {
      return Optional.empty();
    }
  }

  public static String text(long mark) {
    return HexFormat.of().toHexDigits(mark);
  }

  /** Drivers quote it in their messages. */
  @Override
  public String toString() {
    return new String(getGlobalTransactionId(), US_ASCII) + " at " + site;
  }

  @Override
  public int getFormatId() {
    return mark == UNMARKED ? UNMARKED_FORMAT : MARKED_FORMAT;
  }

  @Override
  public byte[] getGlobalTransactionId() {
    return ((mark == UNMARKED ? "" : text(mark) + ".") + id).getBytes(US_ASCII);
  }

  @Override
  public byte[] getBranchQualifier() {
    return site.getBytes(US_ASCII);
  }
}
