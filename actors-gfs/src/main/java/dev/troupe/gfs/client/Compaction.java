package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.common.PackContent;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.protocol.PackMessage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the files of some packs into a new one, and then has the master move them there. A pack
 * that cannot be read stays as it is.
 */
public final class Compaction {

  /**
   * Begins one.
   *
   * @param packs closed ones, whose ranges fit into one pack together
   * @param onEnd is told in the client's actor whether the new pack could be written and filled
   */
  public record Begin(List<PackContent> packs, int replication, Consumer<Boolean> onEnd)
      implements GfsClient.Command {}

  /** Files of one pack that are read and moved together, with the offsets of their copies. */
  private record Span(List<PackContent.File> files, List<Integer> offsets) {
    PackRange first() {
      return files.get(0).range();
    }
  }

  /** Files in one request to the master, so that other clients hardly wait for it. */
  private static final int MAX_MOVED = 500;

  private static final String WHAT = "the compaction of packs";

  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  private final WriteSessions sessions;
  private final ReadPieces reader;
  private final Begin begin;
  private final Deque<Span> unread = new ArrayDeque<>();
  private final Deque<Span> copied = new ArrayDeque<>();
  private final ByteArrayOutputStream live = new ByteArrayOutputStream();

  /** The range that was copied last, which the first files of the next span may share. */
  private PackRange last;

  Compaction(WriteSessions sessions, ReadPieces reader, Begin begin) {
    this.sessions = sessions;
    this.reader = reader;
    this.begin = begin;
  }

  void begin() {
    begin.packs().forEach(this::cut);
    readNext();
  }

  private void cut(PackContent pack) {
    Span span = null;
    for (PackContent.File file : pack.files()) {
      if (span == null
          || span.files.size() == MAX_MOVED
          || file.range().end() - span.first().offset() > GfsLimits.PIECE) {
        span = new Span(new ArrayList<>(), new ArrayList<>());
        unread.add(span);
      }
      span.files.add(file);
    }
  }

  private void readNext() {
    Span span = unread.poll();
    if (span == null) {
      open();
      return;
    }
    PackRange first = span.first();
    long end = span.files.stream().mapToLong(file -> file.range().end()).max().orElseThrow();
    ReadPlaces.Chunk chunk = new ReadPlaces.Chunk(first.packId(), 0);
    reader.read(
        new ReadPieces.Piece(WHAT, chunk, first.offset(), (int) (end - first.offset()), true),
        read -> {
          keep(span, read.bytes());
          readNext();
        },
        failure -> {
          LOG.debug("A pack is not compacted now", failure);
          unread.removeIf(other -> other.first().packId() == first.packId());
          readNext();
        });
  }

  private void keep(Span span, byte[] bytes) {
    for (PackContent.File file : span.files) {
      PackRange range = file.range();
      if (!range.equals(last)) {
        live.write(bytes, range.offset() - span.first().offset(), range.length());
        last = range;
      }
      span.offsets.add(live.size() - range.length());
    }
    copied.add(span);
  }

  private void open() {
    if (copied.isEmpty()) {
      begin.onEnd().accept(true);
    } else {
      sessions
          .master()
          .ask(
              WHAT,
              (self, id) -> new PackMessage.OpenPack(self, id, begin.replication()),
              this::opened,
              this::fail);
    }
  }

  private void opened(GfsMessage.Answer answer) {
    FileStatus pack = ((GfsMessage.Status) answer).file();
    write(sessions.fill(WHAT, answer), pack.fileId(), live.toByteArray(), 0);
  }

  /** One piece at a time, so that the clients' writes go first. */
  private void write(WriteSession session, long packId, byte[] bytes, int from) {
    if (from == bytes.length) {
      moveNext(packId);
      return;
    }
    int to = Math.min(bytes.length, from + GfsLimits.PIECE);
    session.add(
        Arrays.copyOfRange(bytes, from, to),
        written -> {
          if (written.isSuccess()) {
            write(session, packId, bytes, to);
          } else {
            fail(written.getError());
          }
        });
  }

  private void moveNext(long packId) {
    Span span = copied.poll();
    if (span == null) {
      begin.onEnd().accept(true);
      return;
    }
    List<Long> fileIds = span.files.stream().map(PackContent.File::id).toList();
    sessions
        .master()
        .ask(
            WHAT,
            (self, id) ->
                new PackMessage.MovePacked(
                    self, id, span.first().packId(), packId, fileIds, span.offsets),
            done -> moveNext(packId),
            this::fail);
  }

  private void fail(Throwable why) {
    LOG.info("GFS will compact some packs later: {}", why.getMessage());
    begin.onEnd().accept(false);
  }
}
