package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The manager's durable state. Nodes also pass it to each other; the highest version holds.
 *
 * @param volume drawn at the founding; 0 before
 * @param nextSegment the lowest id that no segment has had
 * @param writer the appointed node, or an empty text
 * @param writerIncarnation which run of that node; a later one has forgotten the LSNs that were
 *     given
 * @param drained the nodes that are to hold nothing, each with the disk that it had then, or 0
 */
@InternalApi
public record Configuration(
    long volume,
    long version,
    Layout layout,
    List<ProtectionGroup> groups,
    long nextSegment,
    Epoch epoch,
    String writer,
    long writerIncarnation,
    Map<String, Long> drained)
    implements KryoMessage {

  public static final Configuration NONE =
      new Configuration(0, 0, new Layout(1, 1), List.of(), 1, Epoch.NONE, "", 0, Map.of());

  /** More versions and segments than a lost part of the journal can have had. */
  private static final long SKIPPED = 10_000_000;

  public sealed interface Event extends KryoMessage {}

  public record Founded(long volume, Layout layout, List<ProtectionGroup> groups)
      implements Event {}

  public record GroupChanged(ProtectionGroup group) implements Event {}

  public record WriterAppointed(String node, long incarnation) implements Event {}

  public record LogCut(Point at, long seenBelow) implements Event {}

  public record DrainedChanged(String node, long disk, boolean drained) implements Event {}

  /** After the loss of a part of the journal, or of a read quorum. */
  public record Replaced(Configuration by) implements Event {}

  public boolean isFounded() {
    return volume != 0;
  }

  public boolean isDrained(String node) {
    return drained.containsKey(node);
  }

  public ProtectionGroup group(int number) {
    return groups.get(number);
  }

  public Stream<Copy> copies() {
    return groups.stream().flatMap(group -> group.copies().stream());
  }

  /** False if no events can have made this one of the other. */
  public boolean mayDescendFrom(Configuration other) {
    if (!other.isFounded()) {
      return isFounded();
    }
    List<Copy> before = other.copies().map(Copy::asProven).toList();
    return volume == other.volume
        && version > other.version
        && nextSegment >= other.nextSegment
        && !epoch.isBehind(other.epoch)
        && (epoch.number() > other.epoch.number() || writerIncarnation == other.writerIncarnation)
        && copies().allMatch(it -> it.id() >= other.nextSegment || before.contains(it.asProven()));
  }

  /** A successor without a writer, which outranks all that an absent node may have seen. */
  public Configuration skipping(Epoch next, List<ProtectionGroup> all) {
    return new Configuration(
        volume, version + SKIPPED, layout, all, nextSegment + SKIPPED, next, "", 0, drained);
  }

  public Configuration after(Event event) {
    if (event instanceof Replaced replaced) {
      return replaced.by();
    }
    if (event instanceof Founded founded) {
      return with(founded.volume(), founded.layout(), founded.groups());
    }
    if (event instanceof GroupChanged changed) {
      List<ProtectionGroup> all = new ArrayList<>(groups);
      all.set(changed.group().number(), changed.group());
      return with(volume, layout, List.copyOf(all));
    }
    if (event instanceof WriterAppointed appointed) {
      return with(epoch.recovering(), appointed.node(), appointed.incarnation(), drained);
    }
    if (event instanceof LogCut cut) {
      return with(epoch.cutAt(cut.at(), cut.seenBelow()), writer, writerIncarnation, drained);
    }
    DrainedChanged changed = (DrainedChanged) event;
    Map<String, Long> nodes = new TreeMap<>(drained);
    nodes.remove(changed.node());
    if (changed.drained()) {
      nodes.put(changed.node(), changed.disk());
    }
    return with(epoch, writer, writerIncarnation, nodes);
  }

  private Configuration with(long id, Layout pages, List<ProtectionGroup> all) {
    long next =
        all.stream()
            .flatMap(group -> group.copies().stream())
            .mapToLong(copy -> copy.id() + 1)
            .reduce(nextSegment, Math::max);
    return new Configuration(
        id, version + 1, pages, all, next, epoch, writer, writerIncarnation, drained);
  }

  private Configuration with(Epoch next, String node, long incarnation, Map<String, Long> nodes) {
    return new Configuration(
        volume, version + 1, layout, groups, nextSegment, next, node, incarnation, nodes);
  }
}
