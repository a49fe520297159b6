package dev.troupe.journal.stream;

import dev.troupe.journal.JournalException;
import dev.troupe.journal.SequenceConflictException;
import dev.troupe.journal.SequenceGapException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** What a frame of the write-ahead log holds, in the order in which it is carried out. */
public sealed interface Operation {
  byte WRITE = 1;
  byte DELETE = 2;

  /** One of the {@link Streams}. */
  byte[] id();

  /** Bytes that {@link #encode} will put. */
  long encodedBytes();

  /** Of all these together. */
  static long encodedBytes(List<? extends Operation> operations) {
    long bytes = 0;
    for (Operation operation : operations) {
      bytes += operation.encodedBytes();
    }
    return bytes;
  }

  /** Whether it stores events; all else is taken on a full disk, too. */
  default boolean storesEvents() {
    return this instanceof Write write && !Streams.isIndex(id()) && !write.events().isEmpty();
  }

  /** Splits writes into the atomic ones: events, with the index entries that follow them. */
  static List<List<Write>> atomic(List<Write> writes) {
    List<List<Write>> atomic = new ArrayList<>();
    for (Write write : writes) {
      if (write.storesEvents()) {
        atomic.add(new ArrayList<>());
      }
      atomic.get(atomic.size() - 1).add(write);
    }
    return atomic;
  }

  /** Puts this operation into a frame's body. */
  void encode(ByteBuffer into);

  /**
   * Entries {@code first, first + 1, ...} of one stream: all of them or none.
   *
   * @param skipped how many numbers before {@code first} are left out with reason; not in the frame
   */
  record Write(byte[] id, long first, List<EventBytes> events, long skipped) implements Operation {
    public Write(byte[] id, long first, List<EventBytes> events) {
      this(id, first, events, 0);
    }

    /** Entries of an index, which get their numbers by {@link #after}. */
    public static Write next(byte[] index, List<EventBytes> entries) {
      return new Write(index, 0, entries);
    }

    /**
     * This write as the next one of a stream with this highest number.
     *
     * @throws SequenceConflictException if a number is taken
     * @throws SequenceGapException if a number would be left out
     */
    public Write after(long highest) {
      if (Streams.isIndex(id)) {
        return new Write(id, highest + 1, events);
      }
      if (first - skipped == highest + 1) {
        return this;
      }
      String name = new String(id, StandardCharsets.UTF_8);
      if (first - skipped <= highest) {
        throw new SequenceConflictException(
            name + " already has events up to " + highest + "; refused to store " + first);
      }
      throw new SequenceGapException(
          name, highest + 1, first - skipped - 1, "refused to store " + first);
    }

    public static Write of(String persistenceId, long first, List<EventBytes> events) {
      return new Write(persistenceId.getBytes(StandardCharsets.UTF_8), first, events);
    }

    /** The number of the last entry. */
    public long last() {
      return first + events.size() - 1;
    }

    @Override
    public long encodedBytes() {
      long bytes = 1 + 4 + id.length + 8 + 4;
      for (EventBytes event : events) {
        bytes += 4 + event.length();
      }
      return bytes;
    }

    @Override
    public void encode(ByteBuffer into) {
      into.put(WRITE).putInt(id.length).put(id).putLong(first).putInt(events.size());
      for (EventBytes event : events) {
        event.put(into.putInt(Math.toIntExact(event.length())));
      }
    }
  }

  /** Deletes the events up to and including {@code to}, and no further than the highest. */
  record Delete(byte[] id, long to) implements Operation {
    public static Delete of(String persistenceId, long to) {
      return new Delete(persistenceId.getBytes(StandardCharsets.UTF_8), to);
    }

    @Override
    public long encodedBytes() {
      return 1 + 4 + id.length + 8;
    }

    @Override
    public void encode(ByteBuffer into) {
      into.put(DELETE).putInt(id.length).put(id).putLong(to);
    }
  }

  /** Reads a whole body. The caller has checked its CRC, so a failure here is a defect of ours. */
  static List<Operation> decodeAll(ByteBuffer body) {
    List<Operation> operations = new ArrayList<>();
    while (body.hasRemaining()) {
      byte kind = body.get();
      byte[] id = bytes(body);
      if (kind == WRITE) {
        long first = body.getLong();
        int count = body.getInt();
        List<EventBytes> events = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
          events.add(EventBytes.of(bytes(body)));
        }
        operations.add(new Write(id, first, events));
      } else if (kind == DELETE) {
        operations.add(new Delete(id, body.getLong()));
      } else {
        throw new JournalException("a frame holds an operation of unknown kind " + kind);
      }
    }
    return operations;
  }

  /** Reads an array that follows its length. */
  static byte[] bytes(ByteBuffer from) {
    byte[] bytes = new byte[from.getInt()];
    from.get(bytes);
    return bytes;
  }
}
