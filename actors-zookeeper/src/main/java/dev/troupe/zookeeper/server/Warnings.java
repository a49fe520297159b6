package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;

/** Tells the operator what a client sees only as a code, each kind at most once in ten seconds. */
final class Warnings {
  private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int LONGEST_TEXT = 300;

  private final Map<String, Long> told = new HashMap<>();
  private final Logger log;

  Warnings(Logger log) {
    this.log = log;
  }

  void refused(Connection connection, Request request, ErrorCode code, long now) {
    String why =
        switch (code) {
          case MARSHALLING_ERROR ->
              request instanceof Request.Read
                  ? "the reply would exceed troupe.zookeeper.max-reply-bytes"
                  : "it is malformed, or exceeds troupe.zookeeper.max-request-bytes";
          case QUOTA_EXCEEDED ->
              request instanceof Request.Write
                  ? "it would exceed a hard quota or troupe.zookeeper.max-tree-bytes, or disks are short of room"
                  : "it would exceed troupe.zookeeper.max-watch-bytes";
          case AUTHENTICATION_REQUIRED -> "it has proved no user of troupe.zookeeper.auth";
          default -> "";
        };
    if (!why.isEmpty() && isDue(why, now)) {
      // Only a read is shown whole: it has neither data nor secrets.
      String what =
          request instanceof Request.Read ? request.toString() : request.getClass().getSimpleName();
      log.warn("refusing {} of {}: {}", shortened(what), connection.peer.address(), why);
    }
  }

  void loginFailed(Connection connection, boolean hasUsers, long now) {
    closed(
        connection,
        hasUsers
            ? "its login by SASL has failed: it is no user of troupe.zookeeper.auth.sasl.jaas-file,"
                + " has another password, or does not speak DIGEST-MD5"
            : "its login by SASL fits no user, and troupe.zookeeper.auth.sasl.jaas-file is not set",
        now);
  }

  /** A client that cannot take it sees only a lost connection, again and again. */
  void longReply(Connection connection, Request.Read read, long bytes, long now) {
    if (isDue("long reply", now)) {
      log.warn(
          "the reply to {} of {} has {} bytes; a Java client needs a jute.maxbuffer of that size",
          shortened(read.toString()),
          connection.peer.address(),
          bytes);
    }
  }

  void overQuota(String path, long now) {
    if (isDue("quota", now)) {
      log.warn("{} exceeds its soft quota", shortened(path));
    }
  }

  void closed(Connection connection, String why, long now) {
    if (isDue(why, now)) {
      log.warn("closing the connection of {}: {}", connection.peer.address(), why);
    }
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "...";
  }

  private boolean isDue(String kind, long now) {
    Long last = told.get(kind);
    if (last != null && now - last < PAUSE_NANOS) {
      return false;
    }
    told.put(kind, now);
    return true;
  }
}
