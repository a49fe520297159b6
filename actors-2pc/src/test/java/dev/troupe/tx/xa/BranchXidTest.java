package dev.troupe.tx.xa;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.tx.TxId;
import java.util.Random;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

public class BranchXidTest {
  private final Random random = new Random(1);

  private BranchXid any() {
    return new BranchXid(
        random.nextBoolean() ? random.nextLong() : BranchXid.UNMARKED,
        new TxId(random.nextLong(), random.nextLong(), random.nextInt(Integer.MAX_VALUE)),
        "ledger");
  }

  @Test
  void anXidFitsXaAndIsReadBackByItsSiteAlone() {
    for (int i = 0; i < 1_000; i++) {
      BranchXid xid = any();
      assertThat(xid.getGlobalTransactionId()).hasSizeLessThanOrEqualTo(Xid.MAXGTRIDSIZE);
      assertThat(BranchXid.parse(xid, "ledger")).contains(xid);
      assertThat(BranchXid.parse(xid, "till")).isEmpty();
    }
  }

  @Test
  void whatIsReadOfOtherBytesNamesTheSameBranch() {
    for (int i = 0; i < 10_000; i++) {
      BranchXid xid = any();
      byte[] global = xid.getGlobalTransactionId();
      global[random.nextInt(global.length)] = (byte) random.nextInt();
      Xid other =
          new Raw(xid.getFormatId() + random.nextInt(-1, 2), global, xid.getBranchQualifier());
      BranchXid.parse(other, "ledger")
          .ifPresent(
              read -> {
                assertThat(read.getFormatId()).isEqualTo(other.getFormatId());
                assertThat(read.getGlobalTransactionId()).isEqualTo(global);
              });
    }
  }

  public record Raw(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier)
      implements Xid {}
}
