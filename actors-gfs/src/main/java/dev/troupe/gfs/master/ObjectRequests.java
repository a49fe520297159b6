package dev.troupe.gfs.master;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.AccessRules;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.FileRules;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.PackRules;
import dev.troupe.gfs.objects.JoinRules;
import dev.troupe.gfs.objects.ListRules;
import dev.troupe.gfs.objects.ObjectException;
import dev.troupe.gfs.objects.ObjectNames;
import dev.troupe.gfs.objects.ObjectRules;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.ObjectMessage.ObjectFound;
import dev.troupe.gfs.protocol.ObjectMessage.PutObject;
import dev.troupe.gfs.protocol.PackMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the requests that {@link ObjectRules} allow into events and answers. */
record ObjectRequests(GfsSettings settings, Servers servers, Locations locations) {

  Decision decide(Turn turn, ObjectMessage.ObjectRequest request, AccessRules access) {
    ObjectNames names = new NamespaceObjects(turn.state().names());
    try {
      if (request instanceof ObjectMessage.FindObject ask) {
        return Decision.answer(find(turn, names, ask));
      } else if (request instanceof ObjectMessage.ListObjects ask) {
        ObjectNames shown =
            new NamespaceObjects(access.names(), access.foldersShownIn(ask.query()));
        return Decision.answer(ListRules.list(shown, ask.id(), ask.query()));
      } else if (request instanceof PutObject ask) {
        return put(turn, ask, ObjectRules.checkPut(names, ask));
      } else if (request instanceof ObjectMessage.DeleteObject ask) {
        return new Decision(
            ObjectRules.delete(names, ask.key(), ask.condition()), new GfsMessage.Done(ask.id()));
      }
      return setMetadata(turn.state().names(), (ObjectMessage.SetMetadata) request);
    } catch (ObjectException declined) {
      return Decision.answer(
          new ObjectMessage.Declined(request.id(), declined.problem(), declined.getMessage()));
    }
  }

  private ObjectFound find(Turn turn, ObjectNames names, ObjectMessage.FindObject ask) {
    long id = ObjectRules.existing(names, ask.key());
    FileStatus file = names.status(id, ask.key().path());
    List<ChunkPlace> places =
        file.kind() == FileKind.PLAIN
            ? PlaceLookup.firstPlaces(turn, servers, locations, id)
            : List.of();
    return new ObjectFound(ask.id(), file, names.metadata(id), places);
  }

  private Decision put(Turn turn, PutObject ask, List<FileStatus> sources) {
    Decision made =
        ask.key().isFolder()
            ? makeFolder(turn, ask)
            : ask.packed() != null
                ? PackRules.publish(
                    settings, turn.state(), packed(ask, ask.packed(), 0), turn.millis())
                : ask.draftId() == 0 ? share(turn, ask, sources) : publish(turn, ask);
    if (made.events().isEmpty()) {
      return made;
    }
    List<GfsEvent> events = new ArrayList<>(made.events());
    events.add(new GfsEvent.MetadataSet(ask.key().path(), ask.metadata()));
    if (!ask.upload().isEmpty()) {
      events.addAll(deleteUpload(turn.state(), ask));
    }
    return new Decision(events, made.answer());
  }

  private static Decision makeFolder(Turn turn, PutObject ask) {
    GfsEvent made = new GfsEvent.FolderMade(ask.key().path());
    FileStatus folder =
        turn.state().after(made, turn.millis()).names().status(NamespacePath.of(ask.key().path()));
    return new Decision(List.of(made), new GfsMessage.Status(ask.id(), folder));
  }

  private static Decision publish(Turn turn, PutObject ask) {
    return FileRules.publish(
        turn.state().names(),
        new GfsMessage.Publish(
            ask.replyTo(), ask.id(), ask.draftId(), ask.key().path(), ask.length(), true),
        turn.millis());
  }

  private static PackMessage.PublishPacked packed(PutObject ask, PackRange range, long chunkSize) {
    return new PackMessage.PublishPacked(
        ask.replyTo(), ask.id(), range, chunkSize, ask.key().path(), true);
  }

  /** A copy shares the range of a packed source, but a part of a join needs a chunk of its own. */
  private Decision share(Turn turn, PutObject ask, List<FileStatus> sources) {
    Optional<FileEntry> packed =
        sources.stream()
            .map(source -> turn.state().names().file(source.fileId()))
            .filter(FileEntry::isPacked)
            .findFirst();
    if (packed.isEmpty()) {
      return adopt(turn, ask, sources);
    }
    FileEntry file = packed.get();
    return sources.size() == 1
        ? PackRules.share(
            settings,
            turn.state(),
            packed(ask, file.row().range(), file.chunkSize()),
            turn.millis())
        : Decision.answer(new PackMessage.StillPacked(ask.id(), file.status()));
  }

  /** Makes a file of the sources' chunks, which are sealed like those of any plain file. */
  private Decision adopt(Turn turn, PutObject ask, List<FileStatus> sources) {
    long id = turn.state().nextFileId();
    long chunkSize =
        sources.isEmpty() ? settings.chunkSize() : JoinRules.chunkSize(sources).orElseThrow();
    long length = sources.stream().mapToLong(FileStatus::length).sum();
    FileEntry draft =
        FileEntry.created(
            id, FileKind.PLAIN, null, chunkSize, settings.replication(), turn.millis());
    String path = ask.key().path();
    return new Decision(
        List.of(
            new GfsEvent.DraftOpened(id, chunkSize, settings.replication()),
            new GfsEvent.Adopted(id, sources.stream().map(FileStatus::fileId).toList()),
            new GfsEvent.Published(id, path, length)),
        new GfsMessage.Status(
            ask.id(), draft.published(NamespacePath.of(path), length, turn.millis()).status()));
  }

  /** The parts are taken apart later, since there may be thousands. */
  private static List<GfsEvent> deleteUpload(Metadata state, PutObject ask) {
    long id = state.nextFileId() + 1; // The object may take the next one.
    GfsMessage.Delete delete = new GfsMessage.Delete(ask.replyTo(), ask.id(), ask.upload(), true);
    return NamespaceRules.delete(state.names(), delete).events().isEmpty()
        ? List.of()
        : List.of(
            new GfsEvent.Hidden(id, NamespacePathRules.normal(ask.upload())),
            new GfsEvent.Expired(List.of(id), false));
  }

  private static Decision setMetadata(Namespace names, ObjectMessage.SetMetadata ask) {
    if (ask.metadata() != null) {
      ObjectRules.checkMetadata(ask.metadata());
    }
    return Reads.cannotFind(names, ask.id(), ask.path())
        .map(Decision::answer)
        .orElseGet(
            () -> Decision.done(ask.id(), new GfsEvent.MetadataSet(ask.path(), ask.metadata())));
  }

  /** Lets a deleted file's delay begin anew. That is logged, so the next master waits too. */
  static void keep(Turn turn, ObjectMessage.KeepFile ask) {
    FileEntry file = turn.state().names().file(ask.fileId());
    // A purge dates its files at 1, and spares no reader.
    if (file != null && file.row().deletedMillis() > 1) {
      turn.record(new GfsEvent.DraftDropped(file.id()));
    }
    turn.send(ask.replyTo(), new GfsMessage.Done(ask.id()));
  }
}
