package dev.troupe.app.zk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** What clients could not do with imported znodes, unless somebody changes a setting. */
public final class ImportWarnings {
  private static final int MAX_LISTED = 20;

  /** Of a read, beside its data or names: the header, their length or number, and the stat. */
  private static final int REPLY_BYTES = Reply.HEADER_BYTES + 4 + 68;

  /** Of setData, beside its path and data: the header, two lengths and the version. */
  private static final int REQUEST_BYTES = 20;

  private final long maxRequestBytes;
  private final long maxReplyBytes;
  private final List<String> listed = new ArrayList<>();
  private final SortedSet<String> saslUsers = new TreeSet<>();
  private long unlisted;

  ImportWarnings(long maxRequestBytes, long maxReplyBytes) {
    this.maxRequestBytes = maxRequestBytes;
    this.maxReplyBytes = maxReplyBytes;
  }

  /** By the limits of this node. */
  public static ImportWarnings of(ZkAdmin node) throws IOException {
    JsonNode limits = node.configuration();
    return new ImportWarnings(
        limits.path("max_request_bytes").asLong(), limits.path("max_reply_bytes").asLong());
  }

  void check(String path, int dataBytes, List<String> children, List<Acl> acl) {
    checkReply(path, "reading its data", REPLY_BYTES + (long) dataBytes);
    long names = children.stream().mapToLong(name -> Integer.BYTES + utf8Bytes(name)).sum();
    checkReply(path, "listing its children", REPLY_BYTES + names);
    long request = REQUEST_BYTES + utf8Bytes(path) + dataBytes;
    if (request > maxRequestBytes) {
      add(path, "writing its data again", "troupe.zookeeper.max-request-bytes", request);
    }
    for (Acl entry : acl) {
      if (entry.id().scheme().equals(Id.SASL) && saslUsers.size() <= MAX_LISTED) {
        saslUsers.add(entry.id().id());
      }
    }
  }

  private void checkReply(String path, String what, long bytes) {
    if (bytes > maxReplyBytes) {
      add(path, what, "troupe.zookeeper.max-reply-bytes", bytes);
    }
    if (bytes > Reply.USUAL_CLIENT_BYTES) {
      add(path, what, "a Java client's jute.maxbuffer", bytes);
    }
  }

  private void add(String path, String what, String setting, long bytes) {
    if (listed.size() < MAX_LISTED) {
      listed.add(
          String.format(
              Locale.ROOT, "%s: %s needs %s to be at least %d", path, what, setting, bytes));
    } else {
      unlisted++;
    }
  }

  private static long utf8Bytes(String text) {
    return text.getBytes(UTF_8).length;
  }

  /** One sentence each. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(listed);
    if (unlisted > 0) {
      lines.add(String.format(Locale.ROOT, "%,d more warnings of that kind", unlisted));
    }
    if (!saslUsers.isEmpty()) {
      lines.add(
          "ACLs name these users, who can log in only if troupe.zookeeper.auth.sasl.jaas-file has them: "
              + String.join(", ", saslUsers)
              + (saslUsers.size() > MAX_LISTED ? ", and perhaps more" : ""));
    }
    return lines;
  }
}
