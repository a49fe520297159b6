package dev.troupe.raft.kv.value;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A stream. Unlike other collections it stays when it is empty, and remembers its last id. */
public final class StreamValue extends Aggregate {
  public static final StreamValue EMPTY =
      new StreamValue(Tree.EMPTY, 0, new Marks(StreamId.MIN, StreamId.MIN, 0), ConsumerGroups.NONE);

  /** {@code added} is 0 until a command begins to count. */
  private record Marks(StreamId lastId, StreamId lastDeleted, long added) {}

  private final Marks marks;
  private final ConsumerGroups groups;

  private StreamValue(Tree tree, long bytes, Marks marks, ConsumerGroups groups) {
    super(tree, bytes);
    this.marks = marks;
    this.groups = groups;
  }

  /** An entry with its fields and values, in turn. */
  public static Element entry(StreamId id, List<byte[]> fields) {
    ByteBuffer packed =
        ByteBuffer.allocate(fields.stream().mapToInt(field -> Integer.BYTES + field.length).sum());
    fields.forEach(field -> packed.putInt(field.length).put(field));
    return new Element(id.toBytes(), packed.array(), 0, 0);
  }

  /** The fields and values of an entry, in turn. */
  public static List<byte[]> fields(Element entry) {
    List<byte[]> fields = new ArrayList<>();
    for (ByteBuffer packed = ByteBuffer.wrap(entry.value()); packed.hasRemaining(); ) {
      byte[] field = new byte[packed.getInt()];
      packed.get(field);
      fields.add(field);
    }
    return fields;
  }

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  long[] marks() {
    long[] all = {
      lastId().millis(),
      lastId().sequence(),
      lastDeleted().millis(),
      lastDeleted().sequence(),
      marks.added()
    };
    return countsEntries() ? all : Arrays.copyOf(all, all.length - 1);
  }

  @Override
  public long bytes() {
    return super.bytes() + groups.bytes();
  }

  @Override
  public List<Element> parts() {
    List<Element> entries = elements();
    List<Element> records = groups.elements();
    return new ComputedList<>(
        size() + records.size(), at -> at < size() ? entries.get(at) : records.get(at - size()));
  }

  /** 0-0 if the stream is empty. */
  public StreamId firstId() {
    return isEmpty() ? StreamId.MIN : StreamId.of(tree.get(0).name());
  }

  public StreamId lastId() {
    return marks.lastId();
  }

  public StreamValue withLastId(StreamId id) {
    return with(new Marks(id, lastDeleted(), marks.added()), groups);
  }

  /** The highest id that XDEL has removed. The last id cannot be set below it. */
  public StreamId lastDeleted() {
    return marks.lastDeleted();
  }

  public StreamValue withLastDeleted(StreamId id) {
    return with(new Marks(lastId(), id, marks.added()), groups);
  }

  /** False if {@link #entriesAdded} is just the size. */
  public boolean countsEntries() {
    return marks.added() != 0;
  }

  /** The number of entries that it ever had. */
  public long entriesAdded() {
    return countsEntries() ? marks.added() : size();
  }

  public StreamValue withEntriesAdded(long added) {
    return added == marks.added() ? this : with(new Marks(lastId(), lastDeleted(), added), groups);
  }

  public ConsumerGroups groups() {
    return groups;
  }

  public StreamValue withGroups(ConsumerGroups others) {
    return others.equals(groups) ? this : with(marks, others);
  }

  private StreamValue with(Marks otherMarks, ConsumerGroups otherGroups) {
    return new StreamValue(tree, bytesAfter(0, 0, List.of()), otherMarks, otherGroups);
  }

  /** True for a value whose end its blocked consumers must hear of. */
  public static boolean hasGroups(Object value) {
    return value instanceof StreamValue stream && !stream.groups.isEmpty();
  }

  /** False if only deliveries and removals lie between an earlier value and this one. */
  public boolean wakesReaders(Object before) {
    return groups.isEmpty()
        || !(before instanceof StreamValue old)
        || !old.lastId().equals(lastId())
        || old.size() < size()
        || old.groups.all().size() != groups.all().size();
  }

  /** Null if no entry has the id. */
  public Element find(StreamId id) {
    int at = countBelow(id, false);
    return at < size() && StreamId.of(tree.get(at).name()).equals(id) ? tree.get(at) : null;
  }

  /** Counts the entries with a lower id, and if asked also the one with this id. */
  public int countBelow(StreamId id, boolean orEqual) {
    byte[] name = id.toBytes();
    return tree.count(e -> Arrays.compareUnsigned(e.name(), name) < (orEqual ? 1 : 0));
  }

  /** Removes the entries from one index up to, and without, another. */
  public StreamValue without(int from, int to) {
    return from == to
        ? this
        : new StreamValue(
            tree.splice(from, to, List.of()), bytesAfter(from, to, List.of()), marks, groups);
  }

  @Override
  public StreamValue extend(List<Element> next) {
    int end = next.size();
    while (end > 0 && GroupRecord.isOne(next.get(end - 1))) {
      end--;
    }
    List<Element> entries = next.subList(0, end);
    return new StreamValue(
        tree.append(entries),
        bytesAfter(0, 0, entries),
        marks,
        end == next.size() ? groups : groups.extend(next.subList(end, next.size())));
  }
}
