package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.VolumeMessage.Advance;
import dev.troupe.aurora.volume.VolumeMessage.Follow;
import dev.troupe.aurora.volume.VolumeStatus.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The writer's stream to the replicas, with their lag and their oldest read points (§4.2.4). */
final class ReplicaFeed {
  private static final class Follower {
    Follow last;
    long heardAt;

    /** When the VDL was last known to be at most the replica's LSN. */
    long levelAt;

    long lag;
    long lagMillis;
  }

  private final Host host;
  private final Epoch epoch;
  private final Map<String, Follower> followers = new TreeMap<>();
  private long ticks;
  private long askedAt;
  private long vdlWhenAsked;

  ReplicaFeed(Host host, Epoch epoch) {
    this.host = host;
    this.epoch = epoch;
  }

  /** A large transaction is left out. The replicas then drop their caches, and go on behind it. */
  void send(long from, Point to, List<RedoRecord> records) {
    boolean fits = RedoRecord.bytes(records) <= host.settings.batchBytes();
    Advance advance = new Advance(from, to, fits ? records : List.of(), 0);
    followers.forEach(
        (node, follower) -> {
          if (ticks - follower.heardAt <= host.settings.timeoutTicks()) {
            host.send(node, Host.INSTANCE, advance);
            host.meters.streamBytes.add(RedoRecord.bytesInMessage(advance.records()));
          }
        });
  }

  void onFollow(Follow follow, Point vdl) {
    Follower follower = followers.get(follow.node());
    if (follower == null) {
      follower = new Follower();
      follower.levelAt = host.now();
      followers.put(follow.node(), follower);
      host.send(follow.node(), Host.INSTANCE, new Advance(vdl.lsn(), vdl, List.of(), host.now()));
    }
    follower.last = follow;
    follower.heardAt = ticks;
    if (follow.askedAt() == askedAt && follow.lsn() >= vdlWhenAsked) {
      follower.levelAt = Math.max(follower.levelAt, askedAt);
    }
    measure(follower, vdl);
  }

  private void measure(Follower follower, Point vdl) {
    follower.lag = epoch.recordsBetween(follower.last.lsn(), vdl.lsn());
    follower.levelAt = follower.lag == 0 ? host.now() : follower.levelAt;
    follower.lagMillis = TimeUnit.NANOSECONDS.toMillis(host.now() - follower.levelAt);
  }

  void onTick(Point vdl) {
    long oldest = ++ticks - host.settings.ticks(host.settings.callTimeout());
    followers.values().removeIf(follower -> follower.heardAt < oldest);
    askedAt = host.now();
    vdlWhenAsked = vdl.lsn();
    followers.forEach(
        (node, follower) -> {
          if (ticks - follower.heardAt > 1) {
            measure(follower, vdl);
          }
          host.send(node, Host.INSTANCE, new Advance(vdl.lsn(), vdl, List.of(), askedAt));
        });
  }

  /** Of all instances. A new writer first gives the replicas the time to tell theirs. */
  Point oldestRead(Point own) {
    return followers.values().stream()
        .map(follower -> follower.last.oldestRead())
        .reduce(
            ticks > host.settings.timeoutTicks() ? own : Point.ZERO,
            (one, other) -> one.lsn() <= other.lsn() ? one : other);
  }

  List<ReplicaStatus> status() {
    List<ReplicaStatus> all = new ArrayList<>();
    followers.forEach(
        (node, it) -> all.add(new ReplicaStatus(node, true, it.last.lsn(), it.lag, it.lagMillis)));
    return all;
  }
}
