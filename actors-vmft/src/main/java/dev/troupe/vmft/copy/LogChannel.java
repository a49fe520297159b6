package dev.troupe.vmft.copy;

import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.SendBuffer;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Log;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The primary's end of the log channel to one backup (§3.2). */
final class LogChannel {
  /** Nothing waits for a backup that compiles, and its JVM may pause for seconds. */
  private static final int COMPILING = 10;

  private record Mark(long end, long writtenAt) {}

  final CopyId backup;
  private final Copy copy;
  private final SendBuffer<byte[]> buffer = new SendBuffer<>(0, entry -> entry.length);
  private final Deque<Mark> unreplayed = new ArrayDeque<>();
  private Stage stage = Stage.STARTING;
  private long protectedFrom = Long.MAX_VALUE;
  private long replayed;
  private long lagNanos;
  private long silentTicks;

  LogChannel(Copy copy, CopyId backup) {
    this.copy = copy;
    this.backup = backup;
  }

  void append(List<byte[]> entries) {
    if (!entries.isEmpty()) {
      entries.forEach(buffer::add);
      buffer.release(buffer.end());
      unreplayed.add(new Mark(buffer.end(), copy.host.now()));
      flush();
    }
  }

  /** Tells the backup that the output rule holds from here on. */
  void protect() {
    protectedFrom = buffer.end();
    send(0, List.of());
  }

  void onAck(Ack ack) {
    silentTicks = 0;
    stage = ack.stage().compareTo(stage) > 0 ? ack.stage() : stage;
    buffer.acknowledge(ack.received());
    replayed = Math.max(replayed, ack.replayed());
    while (!unreplayed.isEmpty() && unreplayed.element().end() <= replayed) {
      unreplayed.remove();
    }
    lagNanos = unreplayed.isEmpty() ? 0 : copy.host.now() - unreplayed.element().writtenAt();
    flush();
  }

  /** Sends a heartbeat, and tells whether heartbeats and acknowledgements still come (§2.3). */
  boolean tick() {
    buffer.tick();
    flush();
    send(0, List.of());
    long timeout = copy.host.settings().timeout() * (stage == Stage.STARTING ? COMPILING : 1);
    return Math.max(++silentTicks, buffer.stalledTicks()) <= timeout;
  }

  private void flush() {
    var unused = buffer.flush(this::send);
  }

  private void send(long from, List<byte[]> entries) {
    copy.sendToCopy(backup, new Log(copy.epoch, from, entries, protectedFrom));
  }

  long end() {
    return buffer.end();
  }

  long acknowledged() {
    return buffer.acknowledged();
  }

  /** What the buffers of both copies hold together. */
  long unreplayedBytes() {
    return buffer.end() - replayed;
  }

  long lagNanos() {
    return lagNanos;
  }

  /** The backup's, as last heard. */
  Stage stage() {
    return stage;
  }
}
