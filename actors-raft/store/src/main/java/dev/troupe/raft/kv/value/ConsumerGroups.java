package dev.troupe.raft.kv.value;

import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The consumer groups of a stream, as one sorted sequence of {@link GroupRecord}s, so that they
 * travel in fragments as entries do. Immutable. Its lists are views for one thread, which take
 * logarithmic time to make.
 */
public final class ConsumerGroups {
  public static final ConsumerGroups NONE = new ConsumerGroups(Tree.EMPTY, Tree.EMPTY, 0);

  private static final Comparator<Element> BY_OWNER =
      ((Comparator<Element>) GroupKeys::compareOwners).thenComparing(GroupKeys::compare);

  /** To remove one record takes as long as to copy so many. */
  private static final int COPIES_PER_REMOVAL = 32;

  private final Tree records;

  /** The pending entries again, by group, consumer and id. */
  private final Tree byOwner;

  private final long bytes;

  private ConsumerGroups(Tree records, Tree byOwner, long bytes) {
    this.records = records;
    this.byOwner = byOwner;
    this.bytes = bytes;
  }

  public boolean isEmpty() {
    return records.size() == 0;
  }

  long bytes() {
    return bytes;
  }

  List<Element> elements() {
    return records.view();
  }

  /** Null if there is none. */
  public Group group(String name) {
    return (Group) find(GroupKeys.ofGroup(name));
  }

  /** Null if there is none. */
  public Consumer consumer(String group, String name) {
    return (Consumer) find(GroupKeys.ofConsumer(group, name));
  }

  /** Null if the entry is not pending. */
  public Pending pendingEntry(String group, StreamId id) {
    return (Pending) find(GroupKeys.ofPending(group, id));
  }

  public List<Group> all() {
    return view(Group.class, records, 0, end(GroupKeys.GROUP, ""));
  }

  public List<Consumer> consumers(String group) {
    return view(
        Consumer.class, records, start(GroupKeys.CONSUMER, group), end(GroupKeys.CONSUMER, group));
  }

  public List<Pending> pending(String group) {
    return pending(group, StreamId.MIN, StreamId.MAX);
  }

  /** Both ends are included. */
  public List<Pending> pending(String group, StreamId low, StreamId high) {
    return view(
        Pending.class,
        records,
        rank(GroupKeys.ofPending(group, low), false),
        rank(GroupKeys.ofPending(group, high), true));
  }

  public List<Pending> ownedBy(Consumer owner) {
    return ownedBy(owner, StreamId.MIN, StreamId.MAX);
  }

  /** Both ends are included. */
  public List<Pending> ownedBy(Consumer owner, StreamId low, StreamId high) {
    return view(
        Pending.class,
        byOwner,
        ownerRank(byOwner, bound(owner, low), false),
        ownerRank(byOwner, bound(owner, high), true));
  }

  /** Adds or replaces a record. The caller sees to it that its group and consumer exist. */
  public ConsumerGroups with(GroupRecord record) {
    Element stored = record.toElement();
    return replace(stored.name(), List.of(stored));
  }

  public ConsumerGroups withoutPending(String group, StreamId id) {
    return replace(GroupKeys.ofPending(group, id), List.of());
  }

  /** Its pending entries go with it. */
  public ConsumerGroups withoutConsumer(Consumer owner) {
    ConsumerGroups rest = replace(GroupKeys.ofConsumer(owner.group(), owner.name()), List.of());
    List<Pending> owned = ownedBy(owner);
    int from = rest.start(GroupKeys.PENDING, owner.group());
    int to = rest.end(GroupKeys.PENDING, owner.group());
    if (owned.size() <= (to - from) / COPIES_PER_REMOVAL) {
      for (Pending entry : owned) {
        rest = rest.withoutPending(entry.group(), entry.id());
      }
      return rest;
    }
    Element lowest = bound(owner, StreamId.MIN);
    List<Element> kept =
        rest.elements().subList(from, to).stream()
            .filter(e -> GroupKeys.compareOwners(e, lowest) != 0)
            .toList();
    int at = ownerRank(byOwner, lowest, false);
    return rest.splice(from, to, kept, byOwner.splice(at, at + owned.size(), List.of()));
  }

  /** Its consumers and pending entries go with it. */
  public ConsumerGroups withoutGroup(String group) {
    int from = start(GroupKeys.PENDING, group);
    int to = end(GroupKeys.PENDING, group);
    int others = records.size() - byOwner.size(); // both trees have the groups in one order
    Tree owners = byOwner.splice(from - others, to - others, List.of());
    return splice(from, to, List.of(), owners)
        .splice(start(GroupKeys.CONSUMER, group), end(GroupKeys.CONSUMER, group), List.of(), owners)
        .replace(GroupKeys.ofGroup(group), List.of());
  }

  /** Adds the records that follow these in a stream that is being copied. */
  ConsumerGroups extend(List<Element> next) {
    List<Element> pending =
        next.stream().filter(e -> e.name()[0] == GroupKeys.PENDING).sorted(BY_OWNER).toList();
    Tree owners = byOwner;
    for (int from = 0, to = 1; to <= pending.size(); to++) {
      if (to == pending.size()
          || GroupKeys.compareOwners(pending.get(from), pending.get(to)) != 0) {
        int at = ownerRank(owners, pending.get(from), false);
        owners = owners.splice(at, at, pending.subList(from, to));
        from = to;
      }
    }
    return splice(records.size(), records.size(), next, owners);
  }

  /** Puts one record, or none, in the place of a key. */
  private ConsumerGroups replace(byte[] key, List<Element> added) {
    int at = rank(key, false);
    boolean found = isAt(at, key);
    if (!found && added.isEmpty()) {
      return this;
    }
    Tree owners = byOwner;
    if (key[0] == GroupKeys.PENDING && found) {
      int old = ownerRank(owners, records.get(at), false);
      owners = owners.splice(old, old + 1, List.of());
    }
    if (key[0] == GroupKeys.PENDING && !added.isEmpty()) {
      int place = ownerRank(owners, added.get(0), false);
      owners = owners.splice(place, place, added);
    }
    return splice(at, found ? at + 1 : at, added, owners);
  }

  private ConsumerGroups splice(int from, int to, List<Element> added, Tree owners) {
    return new ConsumerGroups(
        records.splice(from, to, added),
        owners,
        bytes - Element.bytes(elements().subList(from, to)) + Element.bytes(added));
  }

  private GroupRecord find(byte[] key) {
    int at = rank(key, false);
    return isAt(at, key) ? GroupRecord.of(records.get(at)) : null;
  }

  private boolean isAt(int index, byte[] key) {
    return index < records.size() && Arrays.equals(records.get(index).name(), key);
  }

  private int start(byte kind, String group) {
    return rank(GroupKeys.key(kind, group, StreamId.MIN, ""), false);
  }

  private int end(byte kind, String group) {
    return rank(GroupKeys.key(kind, group, StreamId.MAX, ""), true);
  }

  private int rank(byte[] key, boolean orEqual) {
    return records.count(e -> Arrays.compareUnsigned(e.name(), key) < (orEqual ? 1 : 0));
  }

  private static int ownerRank(Tree owners, Element pending, boolean orEqual) {
    return owners.count(e -> BY_OWNER.compare(e, pending) < (orEqual ? 1 : 0));
  }

  private static Element bound(Consumer owner, StreamId id) {
    return new Pending(owner.group(), id, owner.name(), 0, 0).toElement();
  }

  private static <R> List<R> view(Class<R> kind, Tree tree, int from, int to) {
    List<Element> all = tree.view();
    return new ComputedList<>(
        Math.max(0, to - from), index -> kind.cast(GroupRecord.of(all.get(from + index))));
  }
}
