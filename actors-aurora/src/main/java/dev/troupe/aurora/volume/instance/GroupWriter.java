package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.net.ResendBackoff;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends one protection group's records to its segments, and tracks how far each is complete (2018
 * §2.3). It waits only for the fourth fastest. The others get what they miss by gossip.
 */
final class GroupWriter {
  /** How often the segments are asked whether they are still there. */
  private static final int PROBE_TICKS = 4;

  /** What the writer knows of a segment. */
  private static final class Progress {
    /** The group's last LSN when the segment became a member. */
    long owed;

    long scl;
    long sentAt;
    long heardAt;
    boolean heard;
    boolean full;

    /** Whether its last answer was to a message from long ago. */
    boolean late;
  }

  private final Host host;
  private final Function<List<RedoRecord>, Write> message;
  private final Map<Long, Progress> members = new HashMap<>();
  private final ArrayDeque<RedoRecord> unsent = new ArrayDeque<>();
  private final ArrayDeque<RedoRecord> sent = new ArrayDeque<>();
  private final ResendBackoff backoff = new ResendBackoff();
  private ProtectionGroup group;

  /** The nodes that get new records. */
  private List<String> receivers;

  private long unsentBytes;
  private long sentBytes;
  private long last;

  /** The protection group complete LSN (PGCL). */
  private long complete;

  private long ticks;
  private long progressAt;
  private long sentAt;
  private boolean hasNews;

  /**
   * @param last the LSN that the first record to be added links to
   */
  GroupWriter(
      Host host, ProtectionGroup group, long last, Function<List<RedoRecord>, Write> message) {
    this.host = host;
    this.message = message;
    this.last = last;
    configure(group);
  }

  void configure(ProtectionGroup now) {
    group = now;
    receivers = now.nodes();
    members.keySet().retainAll(now.members().stream().map(Copy::id).toList());
    for (Copy member : now.members()) {
      if (!members.containsKey(member.id())) {
        Progress progress = new Progress();
        progress.owed = last;
        progress.heardAt = ticks;
        members.put(member.id(), progress);
      }
    }
  }

  void add(RedoRecord record) {
    unsent.add(record);
    unsentBytes += record.change().bytes();
    last = record.lsn();
  }

  /** What comes while a batch is on its way shares the next one, unless it fills one. */
  void send() {
    long batchBytes = host.settings.batchBytes();
    while (!unsent.isEmpty()
        && (sent.isEmpty()
            || (unsentBytes >= batchBytes && sentBytes < host.settings.windowBytes()))) {
      List<RedoRecord> batch = RedoRecord.batch(unsent.iterator(), batchBytes);
      long bytes = RedoRecord.bytes(batch);
      progressAt = sent.isEmpty() ? ticks : progressAt;
      batch.forEach(record -> sent.add(unsent.remove()));
      unsentBytes -= bytes;
      sentBytes += bytes;
      sendTo(receivers, batch);
      sentAt = ticks;
    }
  }

  void onAck(Ack ack) {
    Progress progress = members.get(ack.segment());
    if (progress == null) {
      return;
    }
    progress.scl = Math.max(progress.scl, ack.scl());
    progress.sentAt = Math.max(progress.sentAt, ack.sentAt());
    progress.full = ack.full();
    progress.late =
        progress.sentAt > 0
            && host.now() - progress.sentAt > host.settings.writerTimeout().toNanos();
    progress.heardAt = ticks;
    complete =
        Math.max(
            complete,
            group.reachedBy(ProtectionGroup.WRITE_QUORUM, it -> members.get(it.id()).scl));
    while (!sent.isEmpty() && sent.element().lsn() <= complete) {
      sentBytes -= sent.remove().change().bytes();
      progressAt = ticks;
      backoff.reset();
      hasNews = true;
    }
    if (!progress.heard) { // it has dropped what came before the epoch
      progress.heard = true;
      resend(member -> member.id() == ack.segment());
    }
    send();
  }

  void onTick() {
    ticks++;
    if (!sent.isEmpty() && ticks - progressAt >= 2) {
      progressAt = ticks;
      if (backoff.tick(group.members().stream().filter(this::takesWrites).toList())) {
        resend(this::takesWrites);
      }
    }
    if (ticks % PROBE_TICKS == 0 || (hasNews && ticks - sentAt >= 2)) {
      probe();
    }
    receivers = group.copies().stream().filter(this::keepsUp).map(Copy::node).distinct().toList();
  }

  /** Records for a node that is stuck would only pile up on the way, or in its mailboxes. */
  private boolean keepsUp(Copy copy) {
    Progress progress = members.get(copy.id());
    return progress == null || (takesWrites(copy) && !progress.late);
  }

  void probe() {
    hasNews = false;
    sentAt = ticks;
    sendTo(group.nodes(), List.of());
  }

  private void resend(Predicate<Copy> wanted) {
    List<String> behind =
        group.members().stream()
            .filter(wanted)
            .filter(it -> !sent.isEmpty() && !reaches(it.id(), sent.getLast().lsn()))
            .map(Copy::node)
            .distinct()
            .toList();
    for (Iterator<RedoRecord> rest = sent.iterator(); rest.hasNext() && !behind.isEmpty(); ) {
      sendTo(behind, RedoRecord.batch(rest, host.settings.batchBytes()));
    }
  }

  private void sendTo(List<String> nodes, List<RedoRecord> records) {
    Write write = message.apply(records);
    nodes.forEach(node -> host.sendToSegment(node, group.number(), ToStorage.ALL, write));
    if (!records.isEmpty()) {
      host.meters.redoMessages.add(nodes.size());
      host.meters.redoBytes.add(nodes.size() * RedoRecord.bytesInMessage(records));
    }
  }

  long complete() {
    return complete;
  }

  boolean reaches(long segment, long tail) {
    Progress progress = members.get(segment);
    return progress != null && progress.scl >= tail && ticks - progress.heardAt <= 2 * PROBE_TICKS;
  }

  boolean hasQuorum() {
    return group.isWriteQuorum(this::takesWrites);
  }

  private boolean takesWrites(Copy member) {
    Progress progress = members.get(member.id());
    return !progress.full && ticks - progress.heardAt <= PROBE_TICKS + host.settings.timeoutTicks();
  }

  /** When the newest message left that a write quorum has answered. It meets each read quorum. */
  long confirmedAt() {
    return group.reachedBy(ProtectionGroup.WRITE_QUORUM, it -> members.get(it.id()).sentAt);
  }

  /** The members that the manager may now count in read quorums. */
  Stream<Long> proven() {
    return group.members().stream()
        .filter(member -> !member.proven())
        .map(Copy::id)
        .filter(id -> members.get(id).scl >= members.get(id).owed);
  }
}
