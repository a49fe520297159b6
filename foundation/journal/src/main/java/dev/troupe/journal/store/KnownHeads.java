package dev.troupe.journal.store;

import dev.troupe.journal.SequenceConflictException;
import dev.troupe.journal.SequenceGapException;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The highest sequence numbers of the streams that were written last, so that the writer can keep
 * each stream without a gap or a double, and need not ask the tables each time. Used by the
 * writer's thread.
 */
final class KnownHeads {
  private static final int MOST = 16_384;

  private final ToLongFunction<byte[]> stored;
  private final Map<ByteBuffer, Long> highest = new LinkedHashMap<>(1024, 0.75f, true);

  KnownHeads(ToLongFunction<byte[]> stored) {
    this.stored = stored;
  }

  /**
   * Takes note of a request's writes, numbers its index entries, and adds those of the slices.
   *
   * @throws SequenceConflictException if a number is taken; nothing was noted
   * @throws SequenceGapException if a number would be left out; nothing was noted
   */
  List<Operation> admit(List<Operation> operations) {
    Map<ByteBuffer, Long> noted = new HashMap<>();
    ToLongFunction<byte[]> heads = id -> noted.computeIfAbsent(ByteBuffer.wrap(id), this::of);
    boolean slicesInUse = SliceIndex.isInUse(id -> of(ByteBuffer.wrap(id)));
    List<Operation> numbered = new ArrayList<>(operations.size());
    for (Operation operation : operations) {
      if (operation instanceof Operation.Write write) {
        ByteBuffer id = ByteBuffer.wrap(write.id());
        Operation.Write placed = write.after(noted.computeIfAbsent(id, this::of));
        noted.put(id, placed.last());
        numbered.add(placed);
        if (slicesInUse) {
          for (Operation.Write entry :
              SliceIndex.entriesFor(placed.id(), placed.first(), placed.last(), heads)) {
            noted.put(ByteBuffer.wrap(entry.id()), entry.last());
            numbered.add(entry);
          }
        }
      } else {
        numbered.add(operation);
      }
    }
    highest.putAll(noted);
    return numbered;
  }

  /** Takes note of what a step writes. */
  List<Operation> admit(SliceIndex.Step step) {
    List<Operation.Write> writes = SliceIndex.build(step, id -> of(ByteBuffer.wrap(id)));
    writes.forEach(write -> highest.put(ByteBuffer.wrap(write.id()), write.last()));
    return List.copyOf(writes);
  }

  private long of(ByteBuffer id) {
    return highest.computeIfAbsent(id, unknown -> stored.applyAsLong(id.array()));
  }

  /** Forgets the oldest. Only between groups: until its commit a number is known here alone. */
  void trim() {
    for (Iterator<Long> oldest = highest.values().iterator();
        highest.size() > MOST;
        oldest.remove()) {
      oldest.next();
    }
  }

  /** Forgets all, since what was noted may not have been stored. */
  void clear() {
    highest.clear();
  }
}
