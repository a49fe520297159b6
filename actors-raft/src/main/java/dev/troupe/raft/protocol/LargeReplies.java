package dev.troupe.raft.protocol;

import dev.troupe.raft.protocol.ClientMessage.FetchReply;
import dev.troupe.raft.protocol.ClientMessage.ReplyPart;
import dev.troupe.raft.protocol.Proposals.Waiter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The rules for a command's reply that is too large to send at once: it would stand before the
 * heartbeats, and again for each repeat of the command. The leader only announces it, and the
 * client fetches one window after the other. After a loss the client repeats the command as ever,
 * and the new announcement lets it go on.
 */
public final class LargeReplies {
  private static final int WINDOW_BYTES = 4 << 20;

  /** A reply of up to this size is sent without an announcement. */
  private static final int LARGEST_AT_ONCE = 24 << 20;

  /** As {@link ReplyPart#state}: a session's reply is the same at any time and member. */
  private static final long KEPT = Long.MAX_VALUE;

  private LargeReplies() {}

  public static boolean isLarge(byte[] reply) {
    return reply.length > LARGEST_AT_ONCE;
  }

  public static ReplyPart announcement(Waiter waiter, byte[] reply) {
    return new ReplyPart(
        waiter.incarnation(), false, waiter.id(), 0, reply.length, 0, new byte[0], KEPT);
  }

  public static List<ReplyPart> window(FetchReply ask, byte[] reply, int partBytes) {
    int end = Math.min(reply.length, (ask.offset() / WINDOW_BYTES + 1) * WINDOW_BYTES);
    List<ReplyPart> parts = new ArrayList<>();
    for (int at = ask.offset(); at < end; at += partBytes) {
      byte[] data = Arrays.copyOfRange(reply, at, Math.min(end, at + partBytes));
      parts.add(new ReplyPart(ask.incarnation(), false, ask.id(), 0, reply.length, at, data, KEPT));
    }
    return parts;
  }

  /** Whether to fetch, given how many leading bytes were there before this part and after it. */
  public static boolean fetchesMore(ReplyPart part, int before, int after) {
    return part.state() == KEPT
        && (part.data().length == 0 || after / WINDOW_BYTES > before / WINDOW_BYTES);
  }
}
