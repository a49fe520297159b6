package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import org.apache.pekko.pattern.StatusReply;

/**
 * Shortens a plain file: a draft with the bytes that stay takes its place. Where they end inside a
 * chunk, the draft gets a shorter copy of it, since snapshots and readers may still use the chunk.
 */
record Truncation(MasterCalls master, GfsClient.Truncate ask) {

  void begin() {
    if (ask.length() < 0) {
      fail(new GfsException(Refusal.BAD_REQUEST, ask.path(), "a length is not negative"));
      return;
    }
    master.ask(
        ask.path(),
        (self, id) -> new GfsMessage.Reopen(self, id, ask.path(), 0, ask.length()),
        answer -> opened(((GfsMessage.Status) answer).file()),
        this::fail);
  }

  private void opened(FileStatus draft) {
    if (draft.length() % draft.chunkSize() == 0) {
      publish(draft);
      return;
    }
    // The master copies the chunk before it grants a lease.
    master.ask(
        ask.path(),
        (self, id) ->
            new GfsMessage.AskLease(self, id, draft.fileId(), draft.chunks() - 1, 0, null),
        leased -> publish(draft),
        why -> giveUp(draft, why));
  }

  private void publish(FileStatus draft) {
    master.ask(
        ask.path(),
        (self, id) ->
            new GfsMessage.Publish(self, id, draft.fileId(), ask.path(), ask.length(), true),
        answer -> ask.replyTo().tell(StatusReply.success(((GfsMessage.Status) answer).file())),
        why -> giveUp(draft, why));
  }

  private void giveUp(FileStatus draft, GfsException why) {
    master.ask(
        ask.path(),
        (self, id) -> new GfsMessage.DropDraft(self, id, draft.fileId()),
        done -> {},
        again -> {});
    fail(why);
  }

  private void fail(GfsException why) {
    ask.replyTo().tell(StatusReply.error(why));
  }
}
