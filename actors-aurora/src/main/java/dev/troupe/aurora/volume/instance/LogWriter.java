package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Layout;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Spreads the log over the groups, and finds the VCL and the VDL (§4.1). */
final class LogWriter {
  final List<GroupWriter> groups = new ArrayList<>();
  private final Layout layout;
  private final ArrayDeque<RedoRecord> incomplete = new ArrayDeque<>();

  /** Those between the VDL and the VCL. */
  private final List<RedoRecord> complete = new ArrayList<>();

  private long vcl;
  private Point vdl;

  /** Up to where the segments may merge. */
  Point oldestRead = Point.ZERO;

  LogWriter(Host host, Configuration configuration, Point durable) {
    layout = configuration.layout();
    vcl = durable.lsn();
    vdl = durable;
    long epoch = configuration.epoch().number();
    // What a recovery has brought to four segments is durable only when the manager has the cut.
    boolean open = configuration.epoch().open();
    for (ProtectionGroup group : configuration.groups()) {
      int number = group.number();
      Function<List<RedoRecord>, Write> message =
          records ->
              new Write(epoch, open ? vdl : durable, oldestRead.tail(number), host.now(), records);
      groups.add(new GroupWriter(host, group, durable.tail(number), message));
    }
    groups.forEach(GroupWriter::probe);
  }

  void configure(Configuration now) {
    now.groups().forEach(group -> groups.get(group.number()).configure(group));
  }

  void append(List<RedoRecord> records) {
    incomplete.addAll(records);
    records.forEach(record -> groupOf(record).add(record));
    groups.forEach(GroupWriter::send);
  }

  /** The records over which the VDL has moved. */
  List<RedoRecord> onAck(Ack ack) {
    groups.get(ack.group()).onAck(ack);
    int whole = 0;
    while (!incomplete.isEmpty() && isComplete(incomplete.element())) {
      RedoRecord record = incomplete.remove();
      complete.add(record);
      vcl = record.lsn();
      whole = record.ends() ? complete.size() : whole;
    }
    if (whole == 0) {
      return List.of();
    }
    List<RedoRecord> durable = List.copyOf(complete.subList(0, whole));
    complete.subList(0, whole).clear();
    vdl = vdl.after(durable, layout);
    return durable;
  }

  private boolean isComplete(RedoRecord record) {
    return record.lsn() <= groupOf(record).complete();
  }

  private GroupWriter groupOf(RedoRecord record) {
    return groups.get(layout.groupOf(record.page()));
  }

  /** Whether four segments of each group have said that they have all up to the point. */
  boolean hasFourCopies(Point point) {
    return IntStream.range(0, groups.size())
        .allMatch(group -> groups.get(group).complete() >= point.tail(group));
  }

  boolean hasQuorum() {
    return groups.stream().allMatch(GroupWriter::hasQuorum);
  }

  long confirmedAt() {
    return groups.stream().mapToLong(GroupWriter::confirmedAt).min().orElseThrow();
  }

  boolean reaches(long segment, long tail) {
    return groups.stream().anyMatch(group -> group.reaches(segment, tail));
  }

  long vcl() {
    return vcl;
  }

  Point vdl() {
    return vdl;
  }
}
