package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.ObjectFound;
import dev.troupe.gfs.GfsMessage.PutObject;
import dev.troupe.gfs.objects.JoinRules;
import dev.troupe.gfs.objects.ListRules;
import dev.troupe.gfs.objects.ObjectException;
import dev.troupe.gfs.objects.ObjectNames;
import dev.troupe.gfs.objects.ObjectRules;
import java.util.ArrayList;
import java.util.List;

/** Turns the requests that {@link ObjectRules} allow into events and answers. */
final class MasterObjects {
  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterLocations locations;

  MasterObjects(GfsSettings settings, MasterServers servers, MasterLocations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
  }

  MasterDecision decide(MasterTurn turn, GfsMessage.ObjectRequest request) {
    ObjectNames names = new NamespaceObjects(turn.state().names());
    try {
      if (request instanceof GfsMessage.FindObject ask) {
        return MasterDecision.answer(find(turn, names, ask));
      } else if (request instanceof GfsMessage.ListObjects ask) {
        return MasterDecision.answer(ListRules.list(names, ask.id(), ask.query()));
      } else if (request instanceof PutObject ask) {
        return put(turn, ask, ObjectRules.checkPut(names, ask));
      } else if (request instanceof GfsMessage.DeleteObject ask) {
        return new MasterDecision(
            ObjectRules.delete(names, ask.key(), ask.condition()), new GfsMessage.Done(ask.id()));
      }
      return setMetadata(turn.state().names(), (GfsMessage.SetMetadata) request);
    } catch (ObjectException declined) {
      return MasterDecision.answer(
          new GfsMessage.Declined(request.id(), declined.problem(), declined.getMessage()));
    }
  }

  private ObjectFound find(MasterTurn turn, ObjectNames names, GfsMessage.FindObject ask) {
    long id = ObjectRules.existing(names, ask.key());
    FileStatus file = names.status(id, ask.key().path());
    List<ChunkPlace> places =
        file.kind() == FileKind.PLAIN
            ? MasterReads.firstPlaces(turn, servers, locations, id)
            : List.of();
    return new ObjectFound(ask.id(), file, names.metadata(id), places);
  }

  private MasterDecision put(MasterTurn turn, PutObject ask, List<FileStatus> sources) {
    MasterDecision made =
        ask.key().isFolder()
            ? makeFolder(turn, ask)
            : ask.draftId() == 0 ? adopt(turn, ask, sources) : publish(turn, ask);
    if (made.events().isEmpty()) {
      return made;
    }
    List<GfsEvent> events = new ArrayList<>(made.events());
    events.add(new GfsEvent.MetadataSet(ask.key().path(), ask.metadata()));
    if (!ask.upload().isEmpty()) {
      events.addAll(deleteUpload(turn.state(), ask));
    }
    return new MasterDecision(events, made.answer());
  }

  private static MasterDecision makeFolder(MasterTurn turn, PutObject ask) {
    GfsEvent made = new GfsEvent.FolderMade(ask.key().path());
    FileStatus folder =
        turn.state().after(made, turn.millis()).names().status(NamespacePath.of(ask.key().path()));
    return new MasterDecision(List.of(made), new GfsMessage.Status(ask.id(), folder));
  }

  private static MasterDecision publish(MasterTurn turn, PutObject ask) {
    return MasterFileRules.publish(
        turn.state().names(),
        new GfsMessage.Publish(
            ask.replyTo(), ask.id(), ask.draftId(), ask.key().path(), ask.length(), true),
        turn.millis());
  }

  /** Makes a file of the sources' chunks, which are sealed like those of any plain file. */
  private MasterDecision adopt(MasterTurn turn, PutObject ask, List<FileStatus> sources) {
    long id = turn.state().nextFileId();
    long chunkSize =
        sources.isEmpty() ? settings.chunkSize() : JoinRules.chunkSize(sources).orElseThrow();
    long length = sources.stream().mapToLong(FileStatus::length).sum();
    MasterFile draft =
        MasterFile.created(
            id, FileKind.PLAIN, null, chunkSize, settings.replication(), turn.millis());
    String path = ask.key().path();
    return new MasterDecision(
        List.of(
            new GfsEvent.DraftOpened(id, chunkSize, settings.replication()),
            new GfsEvent.Adopted(id, sources.stream().map(FileStatus::fileId).toList()),
            new GfsEvent.Published(id, path, length)),
        new GfsMessage.Status(
            ask.id(), draft.published(NamespacePath.of(path), length, turn.millis()).status()));
  }

  /** The parts are taken apart later, since there may be thousands. */
  private static List<GfsEvent> deleteUpload(MasterState state, PutObject ask) {
    long id = state.nextFileId() + 1; // The object may take the next one.
    GfsMessage.Delete delete = new GfsMessage.Delete(ask.replyTo(), ask.id(), ask.upload(), true);
    return NamespaceRules.delete(state.names(), delete).events().isEmpty()
        ? List.of()
        : List.of(
            new GfsEvent.Hidden(id, NamespacePathRules.normal(ask.upload())),
            new GfsEvent.Expired(List.of(id), false));
  }

  private static MasterDecision setMetadata(Namespace names, GfsMessage.SetMetadata ask) {
    if (ask.metadata() != null) {
      ObjectRules.checkMetadata(ask.metadata());
    }
    return MasterReads.cannotFind(names, ask.id(), ask.path())
        .map(MasterDecision::answer)
        .orElseGet(
            () ->
                MasterDecision.done(
                    ask.id(), new GfsEvent.MetadataSet(ask.path(), ask.metadata())));
  }

  /** Lets a deleted file's delay begin anew. That is logged, so the next master waits too. */
  static void keep(MasterTurn turn, GfsMessage.KeepFile ask) {
    MasterFile file = turn.state().names().file(ask.fileId());
    // A purge dates its files at 1, and spares no reader.
    if (file != null && file.row().deletedMillis() > 1) {
      turn.record(new GfsEvent.DraftDropped(file.id()));
    }
    turn.send(ask.replyTo(), new GfsMessage.Done(ask.id()));
  }
}
