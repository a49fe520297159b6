package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.PackMessage.Packing;
import dev.troupe.net.Address;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Appends a client's small files to its one open pack. Files that come during a write share the
 * next. After any failure it leaves the pack, so no offset is ever written with other bytes.
 */
final class PackWriter {

  private static final String WHAT = "a pack of small files";

  /** So many times {@code server-wait} are enough to go on without a silent chunkserver. */
  private static final int TIMEOUT = 3;

  private record Item(
      byte[] bytes, WriteOptions options, Consumer<PackRange> onPacked, Runnable otherwise) {}

  private static final class Pack {
    final FileStatus file;
    final WriteSession session;
    int position;
    long usedNanos;

    Pack(FileStatus file, WriteSession session, long nanos) {
      this.file = file;
      this.session = session;
      this.usedNanos = nanos;
    }
  }

  private final WriteSessions sessions;
  private final Calls calls;
  private final Deque<Item> queue = new ArrayDeque<>();
  private final List<Item> batch = new ArrayList<>();

  /** Null until the master has told them. */
  private Packing terms;

  /** Null while none is open. */
  private Pack pack;

  /** The number of the step that is under way; 0 for none. */
  private long step;

  private long declinesUntilNanos;

  PackWriter(WriteSessions sessions) {
    this.sessions = sessions;
    this.calls = sessions.calls();
    this.declinesUntilNanos = sessions.nanos();
  }

  /**
   * Calls one of the two, perhaps at once.
   *
   * @param onPacked is told when all replicas have the bytes
   * @param otherwise runs if the file needs a chunk of its own
   */
  void write(byte[] bytes, WriteOptions options, Consumer<PackRange> onPacked, Runnable otherwise) {
    Item item = new Item(bytes, options, onPacked, otherwise);
    if (bytes.length == 0
        || sessions.nanos() - declinesUntilNanos < 0
        || (terms != null && !suits(item))) {
      otherwise.run();
    } else {
      queue.add(item);
      next();
    }
  }

  private boolean suits(Item item) {
    return WriteRules.isPacked(terms, item.bytes.length, item.options);
  }

  private void next() {
    if (step != 0 || queue.isEmpty()) {
      return;
    }
    if (terms == null) {
      // The answer has the master's terms of packing.
      ask((self, id) -> new GfsMessage.Stat(self, id, "/", false, false, true), this::told);
      return;
    }
    if (pack != null && (!fits(queue.getFirst(), 0) || pack.session.hasFailed() || isIdle())) {
      leave();
    }
    if (pack == null) {
      ask((self, id) -> new PackMessage.OpenPack(self, id, 0), this::opened);
    } else {
      append();
    }
  }

  private void ask(BiFunction<Address, Long, MasterRequest> request, Consumer<Answer> onAnswer) {
    long mine = beginStep();
    sessions
        .master()
        .ask(
            WHAT,
            request,
            answer -> {
              if (endStep(mine)) {
                onAnswer.accept(answer);
              }
            },
            failure -> {
              if (endStep(mine)) {
                decline();
              }
            });
  }

  private void told(Answer answer) {
    if (!(answer instanceof Packing told)) {
      decline();
      return;
    }
    terms = told;
    List<Item> unsuited = queue.stream().filter(item -> !suits(item)).toList();
    queue.removeIf(item -> !suits(item));
    unsuited.forEach(item -> item.otherwise.run());
    next();
  }

  private void opened(Answer answer) {
    FileStatus file = ((GfsMessage.Status) answer).file();
    if (file.replication() != terms.replication() || file.chunkSize() < terms.mostBytes()) {
      decline(); // This master has other settings than the one that told the terms.
      return;
    }
    pack = new Pack(file, sessions.fill(WHAT, answer), sessions.nanos());
    leaveWhenIdle(pack);
    append();
  }

  private boolean fits(Item item, int before) {
    return pack.position + before + item.bytes.length <= pack.file.chunkSize();
  }

  private void append() {
    int size = 0;
    while (!queue.isEmpty()
        && fits(queue.getFirst(), size)
        && size + queue.getFirst().bytes.length <= GfsLimits.PIECE) {
      size += queue.getFirst().bytes.length;
      batch.add(queue.remove());
    }
    ByteBuffer joined = ByteBuffer.allocate(size);
    batch.forEach(item -> joined.put(item.bytes));
    long mine = beginStep();
    pack.session.add(
        joined.array(),
        reply -> {
          if (endStep(mine)) {
            appended(reply.isSuccess());
          }
        });
  }

  private void appended(boolean written) {
    if (!written) {
      decline();
      return;
    }
    for (Item item : batch) {
      item.onPacked.accept(new PackRange(pack.file.fileId(), pack.position, item.bytes.length));
      pack.position += item.bytes.length;
    }
    batch.clear();
    pack.usedNanos = sessions.nanos();
    next();
  }

  /** Limits a step's time, since a chunk elsewhere may work while the pack's replicas are away. */
  private long beginStep() {
    long mine = calls.nextId();
    step = mine;
    calls.await(
        mine,
        sessions.world().settings().serverWait().multipliedBy(TIMEOUT),
        () -> {
          if (endStep(mine)) {
            decline();
          }
        });
    return mine;
  }

  /** False if the step has ended before. */
  private boolean endStep(long mine) {
    if (step != mine) {
      return false;
    }
    calls.forget(mine);
    step = 0;
    return true;
  }

  /** Sends all waiting files to chunks of their own, and those of the next seconds too. */
  private void decline() {
    leave();
    terms = null;
    declinesUntilNanos = sessions.nanos() + sessions.world().settings().serverWait().toNanos();
    List<Item> all = new ArrayList<>(batch);
    all.addAll(queue);
    batch.clear();
    queue.clear();
    all.forEach(item -> item.otherwise.run());
  }

  private boolean isIdle() {
    return Duration.ofNanos(sessions.nanos() - pack.usedNanos).toMillis() >= terms.idleMillis();
  }

  private void leaveWhenIdle(Pack watched) {
    calls.after(
        Duration.ofMillis(Math.max(1, terms.idleMillis())),
        () -> {
          if (pack == watched && step == 0 && isIdle()) {
            leave();
          } else if (pack == watched) {
            leaveWhenIdle(watched);
          }
        });
  }

  private void leave() {
    if (pack != null) {
      pack.session.close();
      pack = null;
    }
  }
}
