package dev.troupe.replicated.machine;

import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Entries;
import dev.troupe.replicated.protocol.GroupMessage.Event;
import dev.troupe.replicated.protocol.GroupMessage.Events;
import dev.troupe.replicated.protocol.GroupMessage.IndexSlices;
import dev.troupe.replicated.protocol.GroupMessage.ListStreams;
import dev.troupe.replicated.protocol.GroupMessage.OfWriter;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** The streams of all persistence ids, each with a single writer. */
public final class EventTable {
  private static final int MAX_CHANGED_HEADS = 16_384;

  /** Many small range deletions slow RocksDB's reads down. */
  private static final int MIN_RANGE = 256;

  /** A writer is named by a UUID. */
  private static final int WRITER_BYTES = 36;

  /** {@code writer} is the incarnation that wrote last. */
  public record Head(long highest, long deleted, String writer) implements KryoMessage {}

  private final KeyValueStore store;

  /** Each write changes a head, so heads go to the store in bulk. */
  private final Map<ByteBuffer, Head> changed = new HashMap<>();

  /** One write asks for its stream's head several times. */
  private ByteBuffer lastRead;

  private Head lastHead;

  /** Null until it is read; spares each write a look into the store. */
  private Boolean slicesInUse;

  EventTable(KeyValueStore store) {
    this.store = store;
  }

  Head head(byte[] stream) {
    ByteBuffer name = ByteBuffer.wrap(stream);
    Head head = changed.get(name);
    if (head == null && !name.equals(lastRead)) {
      lastHead = Wire.read(Head.class, store.get(Table.HEADS.key(stream, 0)));
      lastRead = name;
    }
    head = head == null ? lastHead : head;
    return head == null ? new Head(0, 0, "") : head;
  }

  private void setHead(byte[] stream, Head head) {
    lastRead = null;
    changed.put(ByteBuffer.wrap(stream), head);
    if (changed.size() > MAX_CHANGED_HEADS) {
      flush();
    }
  }

  @SuppressWarnings("ByteBufferBackingArray") // each key wraps a whole array
  void flush() {
    changed.forEach(
        (stream, head) -> store.put(Table.HEADS.key(stream.array(), 0), Wire.bytes(head)));
    changed.clear();
  }

  GroupMessage append(Append append) {
    boolean repeated = false;
    for (Entries write : append.writes()) {
      Head head = head(write.stream());
      if (Streams.isIndex(write.stream())) {
        if (!repeated) {
          put(write, head.highest() + 1, head, "");
        }
        continue;
      }
      repeated = isStored(write, head, append.writer());
      if (!repeated) {
        Optional<Refused> refused = judge(write, head, append.writer());
        if (refused.isPresent()) {
          return refused.get();
        }
        put(write, write.first(), head, append.writer());
        if (areSlicesInUse()) {
          long last = write.first() + write.entries().size() - 1;
          putAll(SliceIndex.entriesFor(write.stream(), write.first(), last, this::highest));
        }
      }
    }
    return new Done();
  }

  /** Whether the first of its writes has come before. */
  boolean isRepeat(Append append) {
    Entries write = append.writes().get(0);
    return isStored(write, head(write.stream()), append.writer());
  }

  /** For a stream that may be erased, so it enters no index and keeps no fence. */
  GroupMessage appendErasable(Append append) {
    Entries write = append.writes().get(0);
    Head head = head(write.stream());
    Optional<Refused> refused = judge(write, head, append.writer());
    if (refused.isEmpty()) {
      put(
          write,
          write.first(),
          new Head(head.highest(), head.deleted(), append.writer()),
          append.writer());
    }
    return refused.isPresent() ? refused.get() : new Done();
  }

  void erase(byte[] stream, boolean mayHaveFences) {
    delete(new DeleteEvents(stream, Long.MAX_VALUE));
    changed.remove(ByteBuffer.wrap(stream));
    lastRead = null;
    store.delete(Table.HEADS.key(stream, 0));
    if (mayHaveFences) {
      byte[] name = Arrays.copyOf(stream, stream.length + 1);
      List<byte[]> fences = new ArrayList<>();
      scanNames(Table.FENCED_WRITERS, name, name, name.length + WRITER_BYTES, fences::add);
      fences.forEach(fence -> store.delete(Table.FENCED_WRITERS.key(fence, 0)));
    }
  }

  /** Shows the streams by their names' lengths and bytes, until the visitor returns false. */
  void list(ListStreams list, Predicate<byte[]> visitor) {
    flush();
    byte[] prefix = Streams.events(list.prefix());
    byte[] after = Streams.events(list.after());
    boolean[] goesOn = {true};
    for (int length = after.length; goesOn[0] && length <= list.maxLength(); length++) {
      scanNames(
          Table.HEADS,
          prefix,
          length == after.length ? after : prefix,
          length,
          stream -> {
            goesOn[0] = Arrays.equals(stream, after) || visitor.test(stream);
            return goesOn[0];
          });
    }
  }

  /** Shows the names of one length that have a prefix, from those that begin with these bytes. */
  private void scanNames(
      Table table, byte[] prefix, byte[] from, int length, Predicate<byte[]> visitor) {
    byte[] last = Arrays.copyOf(prefix, length);
    Arrays.fill(last, prefix.length, length, (byte) 0xff);
    int begin = 1 + Integer.BYTES;
    store.scan(
        table.key(Arrays.copyOf(from, length), 0),
        table.key(last, 1),
        (key, value) -> visitor.test(Arrays.copyOfRange(key, begin, begin + length)));
  }

  GroupMessage indexSlices(IndexSlices step) {
    putAll(
        SliceIndex.build(
            new SliceIndex.Step(step.entityType(), step.persistenceIds(), step.last()),
            this::highest));
    slicesInUse = true;
    return new Done();
  }

  private boolean areSlicesInUse() {
    if (slicesInUse == null) {
      slicesInUse = SliceIndex.isInUse(this::highest);
    }
    return slicesInUse;
  }

  private long highest(byte[] stream) {
    return head(stream).highest();
  }

  private void putAll(List<Operation.Write> numbered) {
    for (Operation.Write write : numbered) {
      put(Entries.of(write), write.first(), head(write.id()), "");
    }
  }

  private boolean isStored(Entries write, Head head, String writer) {
    if (write.first() + write.entries().size() - 1 > head.highest()) {
      return false;
    }
    long sequence = write.first();
    for (byte[] event : write.entries()) {
      byte[] stored = store.get(Table.EVENTS.key(write.stream(), sequence++));
      if (stored == null ? !writer.equals(head.writer()) : !EventCodec.isSame(stored, event)) {
        return false;
      }
    }
    return true;
  }

  private Optional<Refused> judge(Entries write, Head head, String writer) {
    long expected = write.first() - write.skipped() - 1;
    boolean fenced = !writer.equals(head.writer()) && store.get(fenceOf(write, writer)) != null;
    if (!fenced && expected == head.highest()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refused(
            fenced || expected < head.highest(),
            "%s has events up to %s, the last by writer %s; refused to store %s of writer %s"
                .formatted(
                    new String(write.stream(), StandardCharsets.UTF_8),
                    head.highest(),
                    head.writer(),
                    write.first(),
                    writer)));
  }

  private void put(Entries write, long first, Head head, String writer) {
    if (head.highest() > 0 && !writer.equals(head.writer())) {
      store.put(fenceOf(write, head.writer()), new byte[0]);
    }
    long sequence = first;
    for (byte[] entry : write.entries()) {
      store.put(Table.EVENTS.key(write.stream(), sequence++), entry);
    }
    setHead(write.stream(), new Head(sequence - 1, head.deleted(), writer));
  }

  private static byte[] fenceOf(Entries write, String writer) {
    return Table.FENCED_WRITERS.key(
        new String(write.stream(), StandardCharsets.UTF_8) + '\0' + writer);
  }

  Optional<GroupMessage> refusalOf(OfWriter delete) {
    Head head = head(delete.stream());
    if (head.highest() <= delete.known() || head.writer().equals(delete.writer())) {
      return Optional.empty();
    }
    String id = new String(delete.stream(), StandardCharsets.UTF_8);
    return Optional.of(
        new Refused(true, id + " has the later writer " + head.writer() + "; refused to delete"));
  }

  GroupMessage delete(DeleteEvents delete) {
    byte[] stream = delete.stream();
    Head head = head(stream);
    long to = Math.min(delete.to(), head.highest());
    if (to <= head.deleted()) {
      return new Done();
    }
    if (to - head.deleted() >= MIN_RANGE) {
      store.deleteRange(
          Table.EVENTS.key(stream, head.deleted() + 1), Table.EVENTS.key(stream, to + 1));
    } else {
      LongStream.rangeClosed(head.deleted() + 1, to)
          .forEach(gone -> store.delete(Table.EVENTS.key(stream, gone)));
    }
    setHead(stream, new Head(head.highest(), to, head.writer()));
    return new Done();
  }

  Events read(ReadEvents read) {
    Head head = head(read.stream());
    long from = Math.max(read.from(), head.deleted() + 1);
    long to = Math.min(read.to(), head.highest());
    List<Event> events = new ArrayList<>();
    long[] bytes = {0};
    if (from <= to) {
      store.scan(
          Table.EVENTS.key(read.stream(), from),
          Table.EVENTS.key(read.stream(), to + 1),
          (key, value) -> {
            events.add(new Event(Table.numberOf(key), value));
            bytes[0] += value.length;
            return events.size() < read.most() && bytes[0] < StreamReader.PAGE_BYTES;
          });
    }
    return new Events(head.highest(), head.deleted(), events);
  }
}
