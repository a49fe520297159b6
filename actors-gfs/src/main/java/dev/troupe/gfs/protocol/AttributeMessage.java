package dev.troupe.gfs.protocol;

import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.FurtherAnswer;
import dev.troupe.gfs.GfsMessage.FurtherRequest;
import dev.troupe.gfs.Quota;
import dev.troupe.kryo.Growing;
import dev.troupe.net.Address;
import java.util.List;

/** The requests for a path's attributes, size and quotas, and the master's answers. */
public interface AttributeMessage {

  /** Null, or -1 for a time, leaves that part as it is. Answer: {@link Done}. */
  record SetAttributes(
      Address replyTo,
      long id,
      String path,
      String owner,
      String group,
      Integer permission,
      long modifiedMillis,
      long accessedMillis)
      implements FurtherRequest {}

  /** Of one file. Answer: {@link Done}, before any replica is made or deleted. */
  record SetReplication(Address replyTo, long id, String path, int replication)
      implements FurtherRequest {}

  /**
   * Answer: {@link Summary}.
   *
   * @param wantsQuotas whether the master is to answer by {@link QuotaListing}
   * @param belowAfter null for the quotas that hold for the path; for those below it, the path
   *     behind which to begin, or empty for the first page
   */
  @Growing
  record Summarize(Address replyTo, long id, String path, boolean wantsQuotas, String belowAfter)
      implements FurtherRequest {

    /** Without the question about quotas. */
    public Summarize(Address replyTo, long id, String path) {
      this(replyTo, id, path, false, null);
    }
  }

  /** Of a path and all below it. */
  record Summary(long id, ContentSummary content) implements FurtherAnswer {}

  /** As {@link Gfs#setQuota}. Answer: {@link QuotaListing}. */
  record SetQuota(Address replyTo, long id, String path, long bytes, long files)
      implements FurtherRequest {}

  /** One page, sorted by path; {@code more} if there may be another one. */
  record QuotaListing(long id, List<Quota> quotas, boolean more) implements FurtherAnswer {}
}
