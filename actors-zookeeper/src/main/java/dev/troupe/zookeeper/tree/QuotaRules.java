package dev.troupe.zookeeper.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotas, as zkCli's setquota writes them: the limits of /a are the data of
 * /zookeeper/quota/a/zookeeper_limits, and its sibling zookeeper_stats shows what /a uses.
 */
final class QuotaRules {
  private static final String LIMITS = "/zookeeper_limits";
  private static final String STATS = "/zookeeper_stats";

  /** Each write below a quota reads its limits, so a longer text counts as none. */
  private static final int MAX_LIMITS_BYTES = 160;

  private static final Pattern LIMIT = Pattern.compile("(?:^|[,;])(\\w+)=([0-9]{1,18})(?=$|[,;=])");

  private QuotaRules() {}

  /**
   * Checks a tree that has grown at a path.
   *
   * @param counted whether it has one more znode, not only more bytes
   * @param longer whether it has more bytes
   * @return the path of a quota whose soft limit is exceeded, or null
   */
  static String check(DataTree tree, String path, boolean counted, boolean longer) throws Refusal {
    if (tree.find(Paths.QUOTA).children().isEmpty()) {
      return null;
    }
    String soft = null;
    for (String above = path; !Paths.isRoot(above); above = Paths.parent(above)) {
      Znode limits = tree.find(Paths.QUOTA + above + LIMITS);
      int length = limits == null ? 0 : limits.content().length();
      if (length > 0 && length <= MAX_LIMITS_BYTES) {
        String text = new String(limits.content().data(), UTF_8);
        Znode.Totals used = tree.find(above).totals();
        long count = counted ? used.count() : 0;
        long bytes = longer ? used.dataBytes() : 0;
        Refusal.unless(
            count <= limit(text, "countHardLimit") && bytes <= limit(text, "byteHardLimit"),
            ErrorCode.QUOTA_EXCEEDED);
        if (count > limit(text, "count") || bytes > limit(text, "bytes")) {
          soft = above;
        }
      }
    }
    return soft;
  }

  /** A limit in a text such as "count=5,bytes=-1=;countHardLimit=9". Any client may write it. */
  private static long limit(String text, String key) {
    for (Matcher pair = LIMIT.matcher(text); pair.find(); ) {
      if (pair.group(1).equals(key)) {
        return Long.parseLong(pair.group(2));
      }
    }
    return Long.MAX_VALUE;
  }

  /** A znode as readers see it. The tree knows its sums, so no write has to update the stats. */
  static Znode shown(DataTree tree, String path, Znode node) {
    if (!path.endsWith(STATS) || !path.startsWith(Paths.QUOTA + "/")) {
      return node;
    }
    Znode subtree = tree.find(path.substring(Paths.QUOTA.length(), path.length() - STATS.length()));
    Znode.Totals used = subtree == null ? new Znode.Totals(0, 0, 0) : subtree.totals();
    byte[] text = ("count=" + used.count() + ",bytes=" + used.dataBytes()).getBytes(UTF_8);
    Znode.Content old = node.content();
    return node.with(
        new Znode.Content(
            text,
            old.acl(),
            old.lifetime(),
            old.czxid(),
            old.ctime(),
            old.mzxid(),
            old.mtime(),
            old.version(),
            old.aversion()));
  }
}
