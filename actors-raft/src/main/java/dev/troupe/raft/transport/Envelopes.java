package dev.troupe.raft.transport;

import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.transport.HeartbeatHub.Beat;
import dev.troupe.raft.transport.HeartbeatHub.Bundle;
import dev.troupe.raft.transport.HeartbeatHub.Send;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Packs what many groups have to tell one node into few messages, in its order. Sent one by one,
 * each would be a write to the socket, and a thousand groups would overflow Artery's queue.
 *
 * <p>An envelope is a {@link Bundle} that begins with {@link Bundle#URGENT}.
 */
final class Envelopes {

  /** Less than a frame has space for beside its payload; a larger message goes alone. */
  static final int MAX_BYTES = 48 << 10;

  /** A message's numbers, at most. */
  private static final int FIELDS = 108;

  private static final class Open {
    final List<Beat> beats = new ArrayList<>(List.of(Bundle.URGENT));
    long bytes;
  }

  private final BiConsumer<String, Bundle> toPeer;
  private final Map<String, Open> open = new LinkedHashMap<>();

  Envelopes(BiConsumer<String, Bundle> toPeer) {
    this.toPeer = toPeer;
  }

  /** Sends the peer's envelope first, if it has no space for this. */
  void add(Send send) {
    long bytes = bytes(send);
    Open full = open.get(send.peer());
    if (full != null && full.bytes + bytes > MAX_BYTES) {
      toPeer.accept(send.peer(), new Bundle(open.remove(send.peer()).beats));
    }
    Open envelope = open.computeIfAbsent(send.peer(), none -> new Open());
    envelope.beats.add(new Beat(send.group(), send.message()));
    envelope.bytes += bytes;
  }

  /** Sends all that are open. */
  void flush() {
    open.forEach((peer, envelope) -> toPeer.accept(peer, new Bundle(envelope.beats)));
    open.clear();
  }

  private static long bytes(Send send) {
    long entries =
        send.message().plain() instanceof RaftMessage.AppendEntries append
            ? append.entries().bytes()
            : 0;
    return FIELDS + send.group().length() + send.message().from().length() + entries;
  }
}
