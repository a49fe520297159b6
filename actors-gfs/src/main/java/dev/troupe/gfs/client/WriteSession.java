package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.OnBehalf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/**
 * One plain file that is being written: a draft until all of it is on all replicas, then published
 * under its path. Several pieces are under way at a time; they are written in their order.
 */
final class WriteSession implements FileWrite {

  private enum Stage {
    WAITING,
    PUSHING,
    PUSHED,
    WRITING
  }

  /** What came from the application at once, and is acknowledged at once. */
  private static final class Piece {
    private final byte[] bytes;
    private final Consumer<StatusReply<Done>> replyTo;
    private int partsLeft;

    Piece(byte[] bytes, Consumer<StatusReply<Done>> replyTo) {
      this.bytes = bytes;
      this.replyTo = replyTo;
    }
  }

  private static final class Part {
    private final Piece piece;
    private WritePart data;
    private Stage stage = Stage.WAITING;
    private WriteData.Sent sent;
    private long pushId;

    /** Whether replicas may hold these bytes under that number, which no write has named. */
    private boolean buffered;

    Part(Piece piece, WritePart data) {
      this.piece = piece;
      this.data = data;
    }
  }

  private final GfsClientWorld world;
  private final Calls calls;
  private final MasterCalls master;
  private final WriteData data;
  private final String path;
  private final WriteOptions options;
  private final List<Piece> early = new ArrayList<>();
  private final Deque<Part> parts = new ArrayDeque<>();
  private FileStatus file;
  private long position;
  private Lease lease;
  private boolean asking;
  private long lastVersion;

  /** Counts leases: what was begun under an earlier one is of no account. */
  private int round;

  /**
   * Most parts under way. Until a replica has had no space, only the stream's window bounds them.
   */
  private double window = Integer.MAX_VALUE;

  private int failures;
  private long progressNanos;
  private Consumer<StatusReply<FileStatus>> ender;
  private GfsException failure;
  private boolean closed;

  /** Whether the master was asked to give the file its path. */
  private boolean publishing;

  /** Whether the draft continues a file, whose other writers wait for it. */
  private boolean reopened;

  /** Whether the caller publishes the draft. */
  private boolean staysDraft;

  private Requester publisher = Requester.NONE;

  private boolean ofPack;

  WriteSession(
      GfsClientWorld world,
      Calls calls,
      MasterCalls master,
      WriteData data,
      String path,
      WriteOptions options) {
    this.world = world;
    this.calls = calls;
    this.master = master;
    this.data = data;
    this.path = path;
    this.options = options;
  }

  /** Opens the draft, which {@link #end} may hand to the caller instead of publishing it. */
  void begin(boolean keepsDraft, long beganNanos) {
    staysDraft = keepsDraft;
    master.ask(
        path,
        beganNanos,
        (self, id) ->
            new GfsMessage.OpenDraft(self, id, options.chunkSize(), options.replication()),
        this::opened,
        this::fail);
  }

  /**
   * Opens a draft that begins with the bytes of a file.
   *
   * @param fileId 0 for the file that has the path
   */
  void reopen(long fileId) {
    reopened = true;
    master.ask(
        path,
        (self, id) -> new GfsMessage.Reopen(self, id, path, fileId, -1),
        this::opened,
        this::fail);
  }

  WriteSession publishedBy(Requester by) {
    publisher = by;
    return this;
  }

  boolean hasFailed() {
    return failure != null;
  }

  /** Writes into a pack that the master has opened. */
  void fill(Answer pack) {
    ofPack = true;
    opened(pack);
  }

  private void opened(Answer answer) {
    file = ((GfsMessage.Status) answer).file();
    if (failure != null) {
      dropDraft();
      return;
    }
    position = file.length();
    progressNanos = world.clock().monotonicNanos();
    early.forEach(this::cut);
    early.clear();
    calls.after(world.settings().renewDraft(), this::renew);
    go();
  }

  @Override
  public void add(byte[] bytes, Consumer<StatusReply<Done>> replyTo) {
    Piece piece = new Piece(bytes, replyTo);
    if (failure != null) {
      replyTo.accept(StatusReply.error(failure));
    } else if (file == null) {
      early.add(piece);
    } else {
      if (parts.isEmpty()) {
        progressNanos = world.clock().monotonicNanos();
      }
      cut(piece);
      go();
    }
  }

  private void cut(Piece piece) {
    List<WritePart> cuts = WriteRules.cut(position, file.chunkSize(), piece.bytes);
    piece.partsLeft = cuts.size();
    position += piece.bytes.length;
    cuts.forEach(part -> parts.add(new Part(piece, part)));
  }

  @Override
  public void end(Consumer<StatusReply<FileStatus>> replyTo) {
    ender = replyTo;
    if (failure != null) {
      replyTo.accept(StatusReply.error(failure));
    } else {
      go();
    }
  }

  /** The master collects the draft. */
  @Override
  public void close() {
    closed = true;
    if (failure == null) {
      fail(new GfsException(Refusal.FAILED, path, "writing was given up"));
    }
  }

  private void renew() {
    if (failure == null && !closed && !publishing) {
      master.ask(
          path,
          (self, id) -> new GfsMessage.RenewDraft(self, id, file.fileId()),
          done -> calls.after(world.settings().renewDraft(), this::renew),
          why -> {
            if (!publishing) { // Else there may be no draft any more because it is a file.
              fail(why);
            }
          });
    }
  }

  private void go() {
    if (file == null || failure != null || asking) {
      return;
    }
    if (parts.isEmpty()) {
      if (ender != null) {
        publish();
      }
      return;
    }
    if (lease == null || lease.index() != parts.getFirst().data.chunk()) {
      askLease(0);
      return;
    }
    parts.stream().filter(this::isOfLease).limit((long) window).forEach(this::push);
    writeInOrder();
  }

  private boolean isOfLease(Part part) {
    return part.data.chunk() == lease.index();
  }

  private void askLease(long failedVersion) {
    if (failure != null) {
      return;
    }
    asking = true;
    lease = null;
    round++;
    int chunk = parts.getFirst().data.chunk();
    master.ask(
        path,
        progressNanos,
        (self, id) ->
            new GfsMessage.AskLease(
                self, id, file.fileId(), chunk, failedVersion, null, true, path),
        this::leased,
        this::fail);
  }

  private void leased(Answer answer) {
    lease = ((GfsMessage.Leased) answer).lease();
    data.meet(lease, this::adopt, this::again);
  }

  /** All replicas begin the version with the same bytes; what is among them is written. */
  private void adopt() {
    if (failure != null) {
      return;
    }
    asking = false;
    boolean first = parts.getFirst().data.offset() == 0;
    if (lease.version() != lastVersion
        && !first
        && lease.length() < parts.getFirst().data.offset()) {
      fail(
          new GfsException(
              Refusal.FAILED, path, "chunk " + lease.index() + " has lost bytes that it had"));
      return;
    }
    lastVersion = lease.version();
    for (Part part : new ArrayList<>(parts)) {
      part.stage = Stage.WAITING;
      if (isOfLease(part) && part.data.end() <= lease.length()) {
        written(part);
      } else if (isOfLease(part)) {
        part.buffered &= part.data.offset() >= lease.length();
        part.data = part.data.from(lease.length());
      }
    }
    go();
  }

  private void push(Part part) {
    if (part.stage == Stage.WAITING) {
      part.stage = Stage.PUSHING;
      part.pushId = part.buffered ? part.pushId : calls.nextId();
      part.buffered = false;
      int now = round;
      data.push(
          part.pushId,
          lease,
          part.data.bytes(),
          ofPack,
          sent -> {
            if (now == round) {
              part.sent = sent;
              part.stage = Stage.PUSHED;
              writeInOrder();
            }
          },
          refusal -> {
            if (now == round) {
              pushFailed(refusal);
            }
          });
    }
  }

  /**
   * A replica without space keeps what it has accepted for seconds. Whole windows under new numbers
   * would soon fill it with data that nobody writes, and stop all its writers.
   */
  private void pushFailed(Refused refusal) {
    if (refusal != null && refusal.why() == Refusal.BUSY) {
      window = Math.max(1, Math.min(window, parts.size()) / 2);
      parts.forEach(
          part -> part.buffered |= part.stage == Stage.PUSHING || part.stage == Stage.PUSHED);
    }
    again(refusal);
  }

  private void writeInOrder() {
    for (Part part : parts) {
      if (!isOfLease(part) || part.stage == Stage.WAITING || part.stage == Stage.PUSHING) {
        return;
      }
      if (part.stage == Stage.PUSHED) {
        part.stage = Stage.WRITING;
        int now = round;
        data.write(
            lease,
            part.sent,
            part.data.offset(),
            answer -> {
              if (now == round) {
                ended(part, answer);
              }
            });
      }
    }
  }

  private void ended(Part part, Optional<Answer> answer) {
    if (answer.orElse(null) instanceof GfsMessage.Written) {
      failures = 0;
      written(part);
      go();
    } else {
      again((Refused) answer.orElse(null));
    }
  }

  private void written(Part part) {
    progressNanos = world.clock().monotonicNanos();
    window += 1 / window;
    parts.remove(part);
    if (--part.piece.partsLeft == 0) {
      part.piece.replyTo.accept(StatusReply.ack());
    }
  }

  /** Goes on with the lease that the master names now. */
  private void again(Refused refusal) {
    if (failure != null) {
      return;
    }
    failures++;
    long passed = world.clock().monotonicNanos() - progressNanos;
    if (passed >= world.settings().timeLimit().toNanos()) {
      fail(Rules.timeIsOver(path, refusal, world.settings().timeLimit()));
      return;
    }
    long failed =
        WriteRules.failedVersion(refusal == null ? null : refusal.why(), lease.version(), failures);
    asking = true;
    round++;
    calls.pause(() -> askLease(failed));
  }

  private void publish() {
    asking = true;
    publishing = true;
    if (staysDraft) {
      FileRow draft =
          FileRow.created(file.fileId(), file.kind(), file.chunkSize(), file.replication(), 0);
      int chunks = Math.toIntExact((position + file.chunkSize() - 1) / file.chunkSize());
      ender.accept(
          StatusReply.success(draft.sized(position, chunks, draft.firstChunk()).status("")));
      return;
    }
    master.ask(
        path,
        (self, id) ->
            OnBehalf.of(
                publisher,
                new GfsMessage.Publish(
                    self, id, file.fileId(), path, position, options.overwrite())),
        answer -> {
          closed = true;
          reopened = false;
          ender.accept(StatusReply.success(((GfsMessage.Status) answer).file()));
        },
        this::fail);
  }

  private void dropDraft() {
    // A large draft that was given up would keep its space until the master's draft-timeout.
    boolean unwanted =
        !publishing && (staysDraft || position >= GfsLimits.PIECE || mayHaveFilled());
    if ((reopened || unwanted) && file != null) {
      // If this fails too, the master ends the draft when the next writer has waited long enough.
      master.ask(
          path,
          (self, id) -> new GfsMessage.DropDraft(self, id, file.fileId()),
          done -> {},
          why -> {});
    }
  }

  /** Small chunks can use up the chunkservers' inodes or heaps with few bytes. */
  private boolean mayHaveFilled() {
    return failure != null
        && failure.why() == Refusal.NO_ROOM
        && file != null
        && position > file.chunkSize();
  }

  private void fail(GfsException why) {
    if (failure == null) {
      failure = why;
      dropDraft();
      round++;
      early.forEach(piece -> piece.replyTo.accept(StatusReply.error(why)));
      parts.stream()
          .map(part -> part.piece)
          .distinct()
          .forEach(piece -> piece.replyTo.accept(StatusReply.error(why)));
      early.clear();
      parts.clear();
      if (ender != null) {
        ender.accept(StatusReply.error(why));
      }
    }
  }
}
