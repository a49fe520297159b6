package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.gfs.protocol.PackMessage;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/**
 * Holds a new file's bytes until it is known whether they fit into a pack. A file that is too
 * large, or that no pack takes for whatever reason, goes to a {@link WriteSession} and gets its own
 * chunks.
 */
final class SmallWrite implements FileWrite {

  private final WriteSessions sessions;
  private final PackWriter packs;
  private final String path;
  private final WriteOptions options;
  private final boolean staysDraft;
  private final Requester by;
  private byte[] held = new byte[0];
  private long endedNanos;
  private boolean closed;

  /** Null while the file may be packed. */
  private WriteSession own;

  /** Null unless the end was asked for, and this class has yet to answer. */
  private Consumer<StatusReply<FileStatus>> ender;

  /**
   * @param staysDraft whether the caller publishes the file
   */
  SmallWrite(
      WriteSessions sessions,
      PackWriter packs,
      String path,
      WriteOptions options,
      boolean staysDraft,
      Requester by) {
    this.by = by;
    this.sessions = sessions;
    this.packs = packs;
    this.path = path;
    this.options = options;
    this.staysDraft = staysDraft;
  }

  @Override
  public void add(byte[] bytes, Consumer<StatusReply<Done>> replyTo) {
    if (own == null && held.length + bytes.length > sessions.world().settings().packedBytes()) {
      beginOwn(sessions.nanos());
    }
    if (own != null) {
      own.add(bytes, replyTo);
      return;
    }
    held =
        held.length == 0
            ? bytes
            : ByteBuffer.allocate(held.length + bytes.length).put(held).put(bytes).array();
    replyTo.accept(StatusReply.ack());
  }

  private void beginOwn(long beganNanos) {
    own = sessions.create(path, options).publishedBy(by);
    own.begin(staysDraft, beganNanos);
    if (held.length > 0) {
      own.add(held, written -> {}); // The next call fails with it.
    }
  }

  @Override
  public void end(Consumer<StatusReply<FileStatus>> replyTo) {
    if (own != null) {
      own.end(replyTo);
      return;
    }
    ender = replyTo;
    endedNanos = sessions.nanos();
    packs.write(held, options, this::packed, this::endInOwnChunk);
  }

  private void packed(PackRange range) {
    if (closed) {
      return;
    }
    if (staysDraft) {
      answer(StatusReply.success(range.asDraft(options.chunkSize(), options.replication())));
      return;
    }
    sessions
        .master()
        .ask(
            path,
            (self, id) ->
                OnBehalf.of(
                    by,
                    new PackMessage.PublishPacked(
                        self, id, range, options.chunkSize(), path, options.overwrite())),
            status -> answer(StatusReply.success(((GfsMessage.Status) status).file())),
            this::refused);
  }

  /** The master logs that a pack was closed, so no late copy of the request can succeed. */
  private void refused(GfsException why) {
    if (why.why() == Refusal.NOT_FOUND) {
      endInOwnChunk();
    } else {
      answer(StatusReply.error(why));
    }
  }

  private void endInOwnChunk() {
    if (!closed) {
      beginOwn(endedNanos);
      own.end(this::answer);
    }
  }

  private void answer(StatusReply<FileStatus> reply) {
    if (ender != null) {
      ender.accept(reply);
      ender = null;
    }
  }

  @Override
  public void close() {
    closed = true;
    answer(StatusReply.error(new GfsException(Refusal.FAILED, path, "writing was given up")));
    if (own != null) {
      own.close();
    }
  }
}
