package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.DropDraft;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Reopen;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.PackMessage;
import java.util.List;
import java.util.Locale;

/**
 * Decides on changes to an existing plain file. Its writer works on a draft that begins as a
 * snapshot of it, so readers see nothing before the end, and a writer that dies leaves nothing to
 * repair.
 */
public final class AppendRules {

  private AppendRules() {}

  public static Decision reopen(Metadata state, Reopen ask, long millis) {
    long fileId = ask.fileId();
    if (fileId == 0) {
      GfsMessage.Answer found =
          Reads.stat(state.names(), new GfsMessage.Stat(ask.replyTo(), ask.id(), ask.path()));
      if (!(found instanceof Status status)) {
        return Decision.answer(found);
      }
      if (status.file().kind() == FileKind.FOLDER) {
        return Decision.refused(ask.id(), Refusal.IS_A_FOLDER, ask.path() + " is a folder");
      }
      fileId = status.file().fileId();
    }
    FileEntry file = state.names().file(fileId);
    if (!hasPath(file)) {
      return gone(ask.id());
    }
    if (file.kind() != FileKind.PLAIN) {
      return NamespaceRules.bad(ask.id(), file.path() + " is a file of records, not a plain one");
    }
    if (ask.keep() > file.length()) {
      return NamespaceRules.bad(
          ask.id(),
          String.format(
              Locale.ROOT,
              "%s has %,d bytes, fewer than %,d",
              file.path(),
              file.length(),
              ask.keep()));
    }
    if (file.isPacked()) {
      return Decision.answer(new PackMessage.StillPacked(ask.id(), file.status()));
    }
    long draftId = state.nextFileId();
    long keep = ask.keep() < 0 ? file.length() : ask.keep();
    return withStatus(
        state, new GfsEvent.Reopened(draftId, fileId, keep), draftId, ask.id(), millis);
  }

  /** Whether this is a draft that continues a file. */
  public static boolean isReopened(FileEntry draft) {
    return draft != null && draft.isDraft() && draft.origin() != 0;
  }

  /**
   * A longer file keeps its id, since the chunks that its readers know still begin as it does. A
   * shorter one is a new file: once it grows again, those chunks would show bytes that it has lost.
   */
  public static Decision publish(Metadata state, Publish ask, long millis) {
    FileEntry draft = state.names().file(ask.fileId());
    FileEntry file = state.names().file(draft.origin());
    if (!hasPath(file)) {
      return gone(ask.id());
    }
    boolean unchanged = ask.length() == file.length() && ask.length() == draft.length();
    if (ask.length() < draft.length()
        || draft.chunksFor(ask.length()) > draft.chunks().size()
        || (SnapshotRules.needsCopy(draft) && !unchanged)) {
      return NamespaceRules.bad(ask.id(), "the draft does not have " + ask.length() + " bytes");
    }
    if (ask.length() >= file.length()) {
      GfsEvent appended = new GfsEvent.Appended(draft.id(), ask.length());
      return withStatus(state, appended, file.id(), ask.id(), millis);
    }
    GfsEvent replaced = new GfsEvent.Published(draft.id(), file.path().toString(), ask.length());
    return withStatus(state, replaced, draft.id(), ask.id(), millis);
  }

  public static Decision drop(Namespace names, DropDraft ask) {
    FileEntry draft = names.file(ask.fileId());
    return draft != null && draft.isDraft()
        ? Decision.done(ask.id(), new GfsEvent.DraftDropped(draft.id()))
        : Decision.done(ask.id());
  }

  public static boolean hasPath(FileEntry file) {
    return file != null && file.path() != null && !file.isHidden() && !file.isDeleted();
  }

  private static Decision gone(long id) {
    return Decision.refused(id, Refusal.NOT_FOUND, "the file was deleted or replaced");
  }

  private static Decision withStatus(
      Metadata state, GfsEvent event, long fileId, long id, long millis) {
    FileStatus after = state.after(event, millis).names().file(fileId).status();
    return new Decision(List.of(event), new Status(id, after));
  }
}
