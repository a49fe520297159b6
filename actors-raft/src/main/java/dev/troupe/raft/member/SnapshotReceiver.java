package dev.troupe.raft.member;

import dev.troupe.journal.disk.DiskJobs;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage.InstallSnapshot;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.raft.snapshot.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the chunks of a leader's snapshot (Figure 13) and writes them to disk, one at a time, off
 * the actor's thread. A transfer that breaks off is resumed where it stopped, also by a later
 * leader that has the same snapshot.
 */
public final class SnapshotReceiver {

  /** Told to the member when a chunk is on its way to the disk, or why it is not. */
  public record Written(
      SnapshotMeta snapshot,
      String leader,
      long term,
      long round,
      long bytes,
      boolean whole,
      String failure)
      implements MemberProtocol.Command {}

  /** How far the transfer is; complete: the snapshot is on disk, and its checksum is right. */
  public record Progress(long nextOffset, boolean complete) {}

  /** By how many bytes a chunk has brought the transfer on. */
  private record Step(long bytes, boolean whole) {}

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

  private final SnapshotFiles files;
  private final ActorContext<MemberProtocol.Command> context;
  private final Parent member;
  private final Executor blocking;
  private SnapshotMeta snapshot = SnapshotMeta.NONE;

  // Of the jobs on the blocking dispatcher, one at a time:
  private SnapshotFiles.Draft draft;
  private CRC32C checksum = new CRC32C();
  private CompletableFuture<?> lastJob = CompletableFuture.completedFuture(null);

  private long received;
  private boolean busy;

  SnapshotReceiver(RaftSetup setup, ActorContext<MemberProtocol.Command> context, Parent member) {
    this.member = member;
    this.files = setup.snapshots();
    this.context = context;
    this.blocking = DiskJobs.of(context.getSystem());
  }

  /** Writes a chunk if it is the next one; else says what the next one is. */
  public void onChunk(InstallSnapshot chunk) {
    if (busy) {
      return; // the leader asks again
    }
    boolean another = !chunk.snapshot().equals(snapshot);
    if (another) {
      snapshot = chunk.snapshot();
      received = 0;
    }
    boolean next = chunk.offset() == received;
    busy = true;
    CompletableFuture<Step> job =
        lastJob.handleAsync((done, failed) -> write(chunk, another, next), blocking);
    lastJob = job;
    context.pipeToSelf(
        job,
        (step, failure) ->
            member.wrap(
                new Written(
                    chunk.snapshot(),
                    chunk.from(),
                    chunk.term(),
                    chunk.round(),
                    failure == null ? step.bytes() : 0,
                    failure == null && step.whole(),
                    failure == null ? null : failure.toString())));
  }

  /** On the blocking dispatcher, one call at a time. */
  private Step write(InstallSnapshot chunk, boolean fresh, boolean next) {
    try {
      if (fresh) {
        close();
        draft = files.draft("received");
        checksum = new CRC32C();
      }
      if (!next) {
        return new Step(0, false);
      }
      draft.write(chunk.data(), 0, chunk.data().length);
      checksum.update(chunk.data());
      if (!chunk.done()) {
        return new Step(chunk.data().length + draft.skipKnown(), false);
      }
      if (draft.checksum((int) checksum.getValue()) != chunk.snapshot().checksum()) {
        throw new IOException("the checksum of the received snapshot is wrong");
      }
      draft.commit(chunk.snapshot());
      close();
      return new Step(chunk.data().length, true);
    } catch (IOException e) {
      throw new UncheckedIOException(abandoned(e));
    }
  }

  private IOException abandoned(IOException cause) {
    try {
      close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
    return cause;
  }

  /** What has come of a snapshot is of no use any more: its draft is thrown away. */
  public void discard() {
    if (!busy && snapshot.exists()) {
      snapshot = SnapshotMeta.NONE;
      received = 0;
      stop();
    }
  }

  /** The member has stopped: nothing stays open, once what is being written is. */
  public void stop() {
    lastJob =
        lastJob.handleAsync(
            (done, failed) -> {
              try {
                close();
              } catch (IOException e) {
                LOG.warn("the draft of a snapshot could not be deleted: {}", e.toString());
              }
              return null;
            },
            blocking);
  }

  private void close() throws IOException {
    SnapshotFiles.Draft closing = draft;
    draft = null;
    if (closing != null) {
      closing.close();
    }
  }

  /** Takes note of a chunk; what to tell the leader. */
  public Optional<Progress> onWritten(Written written) {
    busy = false;
    if (written.failure() != null) {
      context.getLog().warn("a chunk of snapshot {} is lost: {}", snapshot, written.failure());
      snapshot = SnapshotMeta.NONE; // begin again
      received = 0;
      return Optional.of(new Progress(0, false));
    }
    received += written.bytes();
    if (written.whole()) {
      snapshot = SnapshotMeta.NONE;
    }
    return Optional.of(new Progress(received, written.whole()));
  }
}
