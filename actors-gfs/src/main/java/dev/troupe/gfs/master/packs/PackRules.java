package dev.troupe.gfs.master.packs;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.PackEntry;
import dev.troupe.gfs.master.metadata.PackTable;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.PackMessage.MovePacked;
import dev.troupe.gfs.protocol.PackMessage.OpenPack;
import dev.troupe.gfs.protocol.PackMessage.PublishPacked;
import dev.troupe.gfs.protocol.PackMessage.Unpack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides on the requests by which small files enter and leave packs. */
public final class PackRules {

  private static final String CLOSED = "the file was given up, or is published already";

  private PackRules() {}

  /** The terms for writers. A file must also fit into one chunk of its own. */
  static PackMessage.Packing terms(GfsSettings settings, long id) {
    int max = (int) Math.min(settings.packs().maxFileSize(), settings.chunkSize());
    return new PackMessage.Packing(
        id, max, settings.replication(), settings.packs().closeAfter().toMillis() / 4);
  }

  static Decision open(GfsSettings settings, OpenPack ask, long packId, long millis) {
    int replication = ask.replication() == 0 ? settings.replication() : ask.replication();
    int size = settings.packs().size();
    Optional<String> problem = FileRules.problem(size, replication);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    FileEntry pack = FileEntry.created(packId, FileKind.PLAIN, null, size, replication, millis);
    return new Decision(
        List.of(new GfsEvent.PackOpened(packId, size, replication, ask.replication() != 0)),
        new Status(ask.id(), pack.status()));
  }

  /** Makes a file of bytes that no file has yet. */
  public static Decision publish(
      GfsSettings settings, Metadata state, PublishPacked ask, long millis) {
    if (!isOpen(state, ask.range().packId()) || PackTable.isUsed(state.names(), ask.range())) {
      return Decision.refused(ask.id(), Refusal.NOT_FOUND, CLOSED);
    }
    return fits(state, ask.range()) ? share(settings, state, ask, millis) : outside(ask.id());
  }

  /** Makes a file of a range, which may be that of another file and in a closed pack. */
  public static Decision share(
      GfsSettings settings, Metadata state, PublishPacked ask, long millis) {
    PackRange range = ask.range();
    long chunkSize =
        ask.chunkSize() == 0 ? Math.max(settings.chunkSize(), range.length()) : ask.chunkSize();
    int replication = state.names().file(range.packId()).replication();
    String text = NamespacePathRules.normal(ask.path());
    Optional<String> problem =
        NamespacePathRules.problem(text).or(() -> FileRules.problem(chunkSize, replication));
    if (problem.isPresent() || range.length() > chunkSize) {
      return NamespaceRules.bad(ask.id(), problem.orElse("a packed file must fit into a chunk"));
    }
    NamespacePath path = NamespacePath.of(text);
    Optional<Refused> taken = FileRules.cannotPut(state.names(), ask.id(), path, ask.overwrite());
    if (taken.isPresent()) {
      return Decision.answer(taken.get());
    }
    long id = state.nextFileId();
    FileEntry draft = FileEntry.created(id, FileKind.PLAIN, null, chunkSize, replication, millis);
    return new Decision(
        List.of(
            new GfsEvent.DraftPacked(id, chunkSize, range),
            new GfsEvent.Published(id, text, range.length())),
        new Status(ask.id(), draft.published(path, range.length(), millis).status()));
  }

  /** The draft goes in any case: somebody else may have unpacked the file meanwhile. */
  static Decision unpack(Metadata state, Unpack ask) {
    FileEntry file = state.names().file(ask.fileId());
    FileEntry draft = state.names().file(ask.draftId());
    if (draft == null || !draft.isDraft()) {
      return Decision.refused(ask.id(), Refusal.NOT_FOUND, CLOSED);
    }
    if (file == null || !file.isPacked()) {
      return Decision.done(ask.id(), new GfsEvent.DraftDropped(draft.id()));
    }
    return draft.origin() == 0
            && draft.chunks().size() == 1
            && draft.chunkSize() == file.chunkSize()
        ? Decision.done(ask.id(), new GfsEvent.Unpacked(file.id(), draft.id()))
        : NamespaceRules.bad(ask.id(), "the draft is no copy of the file");
  }

  /** Passes over the files that were forgotten, unpacked or moved since they were copied. */
  static Decision move(Metadata state, MovePacked ask) {
    if (!isOpen(state, ask.to())) {
      return Decision.refused(ask.id(), Refusal.NOT_FOUND, "the pack is closed");
    }
    if (state.names().pack(ask.from()) != null) {
      int replication = state.names().file(ask.from()).replication();
      if (holders(state, ask.to()) < Math.min(replication, holders(state, ask.from()))) {
        return Decision.refused(
            ask.id(), Refusal.FAILED, "the new pack has fewer replicas than the old one");
      }
    }
    List<Long> fileIds = new ArrayList<>();
    List<Integer> offsets = new ArrayList<>();
    for (int i = 0; i < ask.fileIds().size(); i++) {
      FileEntry file = state.names().file(ask.fileIds().get(i));
      if (file != null && file.isPacked() && file.row().packId() == ask.from()) {
        if (!fits(state, new PackRange(ask.to(), ask.offsets().get(i), (int) file.length()))) {
          return outside(ask.id());
        }
        fileIds.add(file.id());
        offsets.add(ask.offsets().get(i));
      }
    }
    return Decision.done(ask.id(), new GfsEvent.FilesMoved(ask.to(), fileIds, offsets));
  }

  /** A large snapshot may have yet to copy files that were in the pack when it began. */
  static boolean isGarbage(Metadata state, PackEntry pack) {
    return !pack.open() && pack.liveBytes() == 0 && state.snapshot() == null;
  }

  static boolean isOpen(Metadata state, long packId) {
    PackEntry pack = state.names().pack(packId);
    return pack != null && pack.open();
  }

  /** By the log, which counts a chunkserver that is down, and one that is still copying. */
  private static int holders(Metadata state, long packId) {
    List<Long> chunks = state.names().file(packId).chunks();
    return chunks.isEmpty() ? 0 : state.holders().of(state.chunk(chunks.get(0))).size();
  }

  private static boolean fits(Metadata state, PackRange range) {
    FileEntry pack = state.names().file(range.packId());
    return !pack.chunks().isEmpty()
        && range.offset() >= 0
        && range.length() > 0
        && range.length() <= PackRange.MAX
        && range.end() <= pack.chunkSize();
  }

  private static Decision outside(long id) {
    return NamespaceRules.bad(id, "the pack has no such range");
  }
}
