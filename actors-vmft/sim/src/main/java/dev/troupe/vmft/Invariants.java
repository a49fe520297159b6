package dev.troupe.vmft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.vmft.Entry.Executed;
import dev.troupe.vmft.Entry.Reading;
import dev.troupe.vmft.VmWorld.Sent;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Pair;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import dev.troupe.vmft.protocol.VmMessage;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Diverged;
import dev.troupe.vmft.protocol.VmMessage.Ended;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Log;
import dev.troupe.vmft.protocol.VmMessage.Records;
import dev.troupe.vmft.protocol.VmMessage.Report;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks each message at the moment when it is sent. */
final class Invariants {
  private static final Pattern RANDOM = Pattern.compile(" random=(\\d+) ");

  /** What the messages of one epoch have shown. */
  private static final class Epoch {
    Guest guest;
    long logSeen;
    long backupHas;
    boolean isProtected;

    /** Of protected steps: where in the log each random number ends. */
    final Map<Long, Long> randoms = new HashMap<>();
  }

  private final VmWorld world;
  private final Map<Long, Epoch> epochs = new HashMap<>();
  private final Map<Long, Integer> crashesAtIncarnation = new HashMap<>();
  private final Map<CopyId, Integer> crashesAtReport = new HashMap<>();
  private final Map<CopyId, Stage> stages = new HashMap<>();
  private final Set<CopyId> whole = new HashSet<>();
  private final Set<CopyId> excused = new HashSet<>();
  private final Map<Long, Long> bootOfConnection = new HashMap<>();
  private boolean isEndExpected;
  private long version;
  private Guest guest;

  Invariants(VmWorld world) {
    this.world = world;
  }

  Guest guest() {
    return guest;
  }

  /** Whether both copies are there, and the backup could go live. */
  boolean isProtected() {
    return guest != null
        && guest.is(Phase.RUNNING)
        && guest.pair().moveTo().isEmpty()
        && stages.get(guest.pair().primary()) == Stage.PROTECTED
        && epoch(guest.epoch()).isProtected
        && guest.copies().stream().allMatch(this::isThere);
  }

  private boolean isThere(CopyId copy) {
    return world.sim.node(copy.node()).isUp()
        && world.liveMachines(copy.node()) == 1
        && !world.isLeaving(copy.node())
        && crashesAtReport.getOrDefault(copy, -1) == world.crashes(copy.node())
        && (stages.get(copy) == Stage.PROTECTED || stages.get(copy) == Stage.REPLAYING);
  }

  /** As its node has last reported it. */
  Stage stage(CopyId copy) {
    return stages.get(copy);
  }

  /** The simulation has damaged this copy. */
  void excuse(CopyId copy) {
    excused.add(copy);
  }

  void expectEnd() {
    isEndExpected = true;
  }

  long bootOf(long connection) {
    return bootOfConnection.get(connection);
  }

  private Epoch epoch(long number) {
    return epochs.computeIfAbsent(number, any -> new Epoch());
  }

  void see(Sent sent) {
    VmMessage message = sent.message();
    if (message instanceof Records records && records.version() > version) {
      version = records.version();
      records.guests().forEach(this::onRecord);
    } else if (message instanceof Heartbeat beat) {
      beat.reports().forEach(this::onReport);
    } else if (message instanceof Log log) {
      onLog(log);
    } else if (message instanceof Ack ack) {
      onAck(ack);
    } else if (message instanceof Segment segment) {
      onSegment(sent, segment);
    } else if (message instanceof Diverged diverged) {
      world.require(excused.contains(diverged.copy()), "a backup equals its primary", diverged);
    } else if (message instanceof Ended ended) {
      world.require(isEndExpected, "the guest does not end", ended);
    }
  }

  private void onRecord(Guest now) {
    Pair pair = now.pair();

    world.require(
        pair.backup().filter(it -> it.node().equals(pair.primary().node())).isEmpty(),
        "the copies are on different nodes",
        pair);
    if (guest != null && now.is(Phase.LOST) && !guest.is(Phase.LOST)) {
      world.count("guests lost with all copies");
      world.require(
          guest.copies().stream().allMatch(copy -> stages.get(copy) == Stage.GONE)
              || now.epoch() > guest.epoch()
              || isEndExpected,
          "a guest is lost only with all its copies",
          guest);
    }
    if (guest != null && guest.hasEnded() && !now.hasEnded() && !now.beganEmpty()) {
      world.count("returns to a checkpoint");
    }
    if (guest != null && pair.takeovers() > guest.pair().takeovers()) {
      world.count("takeovers");
    }
    if (guest != null && pair.divergences() > guest.pair().divergences()) {
      world.count("backups that differed");
    }
    epoch(now.epoch()).guest = now;
    guest = now;
  }

  private int crashesBefore(CopyId copy) {
    return crashesAtIncarnation.get(copy.incarnation());
  }

  /** The arbiter may choose an incarnation that has just ended. */
  void onStart(String node, long incarnation) {
    crashesAtIncarnation.put(incarnation, world.crashes(node));
  }

  private void onReport(Report report) {
    CopyId copy = report.copy();
    crashesAtReport.put(copy, world.crashes(copy.node()));
    Stage before = stages.put(copy, report.stage());
    if (report.stage() == Stage.ALONE || report.stage() == Stage.REPLAYING) {
      whole.add(copy);
    }
    if (report.stage() == Stage.SUSPENDED && before != Stage.SUSPENDED) {
      world.count("suspended copies");
    }
    if (report.stage() == Stage.GONE && whole.contains(copy) && !excused.contains(copy)) {
      world.require(
          world.crashes(copy.node()) > crashesBefore(copy),
          "a whole copy is lost only in a crash of its node",
          report);
    }
  }

  private void onLog(Log log) {
    Epoch epoch = epoch(log.epoch());
    long end = log.from();
    for (byte[] bytes : log.entries()) {
      end += bytes.length;
      if (end > epoch.logSeen
          && end > log.protectedFrom()
          && Entry.decode(bytes) instanceof Executed step) {

        for (Reading reading : step.readings()) {
          if (reading.kind() == Reading.Kind.RANDOM) {
            int drawn = ByteBuffer.wrap(reading.bytes()).order(ByteOrder.LITTLE_ENDIAN).getInt();
            epoch.randoms.putIfAbsent(Integer.toUnsignedLong(drawn), end);
          }
        }
      }
    }
    if (log.carriesData() && end <= epoch.logSeen) {
      world.count("stretches of the log sent again");
    }
    epoch.logSeen = Math.max(epoch.logSeen, end);
  }

  private void onAck(Ack ack) {
    Epoch epoch = epoch(ack.epoch());
    epoch.backupHas = Math.max(epoch.backupHas, ack.received());
    if (ack.stage() == Stage.REPLAYING && !epoch.isProtected) {
      epoch.isProtected = true;
      world.count("whole backups");
    }
  }

  private void onSegment(Sent sent, Segment segment) {
    Epoch epoch = epoch(segment.epoch());
    if (!sent.isToGateway()) {
      segment.packets().stream()
          .filter(packet -> packet.kind() == Kind.OPEN)
          .forEach(open -> bootOfConnection.put(open.connection(), epoch.guest.course().boot()));
      return;
    }
    world.require(
        epoch.guest != null
            && epoch.guest.hasServed()
            && epoch.guest.pair().primary().node().equals(sent.from()),
        "only the winner of an epoch's test-and-set is live in it",
        sent.from() + " in epoch " + segment.epoch());
    for (Packet packet : segment.packets()) {
      Matcher random = RANDOM.matcher(new String(packet.bytes(), UTF_8));
      while (random.find()) {
        long end = epoch.randoms.getOrDefault(Long.parseLong(random.group(1)), 0L);
        world.require(
            end <= epoch.backupHas,
            "output leaves only when the backup has its log",
            "it has " + epoch.backupHas + " of " + end + " bytes");
      }
    }
  }
}
