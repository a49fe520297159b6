package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.table.NumberedTable;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.pcollections.TreePSet;

/**
 * The master's durable state, as its operation log builds it (§2.6.3). Immutable, so that a
 * checkpoint can be written while the master goes on.
 */
public final class Metadata {

  public static final Metadata EMPTY = numberedFrom(0);

  private final Namespace names;
  private final GivenAnswers answers;
  private final TreePSet<String> retiring;
  private final long lastFileId;
  private final GivenHandles handles;

  private final SnapshotUnderWay snapshot;

  /**
   * The state that a checkpoint holds.
   *
   * @param handleBounds as {@link GivenHandles#bounds()}
   */
  public Metadata(
      Namespace names,
      List<GivenAnswers.Given> answers,
      List<String> retiring,
      long lastFileId,
      long lastHandle,
      List<Long> handleBounds) {
    this(
        names,
        GivenAnswers.of(answers),
        TreePSet.from(retiring),
        lastFileId,
        GivenHandles.of(handleBounds, lastHandle, names),
        null);
  }

  private Metadata(
      Namespace names,
      GivenAnswers answers,
      TreePSet<String> retiring,
      long lastFileId,
      GivenHandles handles,
      SnapshotUnderWay snapshot) {
    this.snapshot = snapshot;
    this.names = names;
    this.answers = answers;
    this.retiring = retiring;
    this.lastFileId = lastFileId;
    this.handles = handles;
  }

  /** Nothing yet; handles and file ids are counted from this number. */
  private static Metadata numberedFrom(long base) {
    return new Metadata(Namespace.EMPTY, List.of(), List.of(), base, base, List.of());
  }

  /**
   * Where an operation log begins. Chunkservers may have replicas that another operation log knows:
   * that of a lost disk, or of another node. So its numbers are ones that no other has.
   */
  public static Metadata begin(RandomGenerator random) {
    return numberedFrom((long) random.nextInt(1, Integer.MAX_VALUE) << GivenHandles.HALF);
  }

  public Namespace names() {
    return names;
  }

  /** All chunks by their handles. */
  public NumberedTable<ChunkEntry> chunks() {
    return ChunkTable.all(names);
  }

  /** Null if there is no such chunk, or not any more. */
  public ChunkEntry chunk(long handle) {
    return chunks().get(handle);
  }

  /** How many files have the chunk: more than one after a snapshot (§3.4). */
  public int references(long handle) {
    return ChunkTable.references(names.tables(), handle);
  }

  public ChunkHolders holders() {
    return new ChunkHolders(names.tables(), retiring);
  }

  public GivenAnswers answers() {
    return answers;
  }

  /** Null unless the names of a large tree are being copied. */
  public SnapshotUnderWay snapshot() {
    return snapshot;
  }

  /** An id that no file has had. */
  public long nextFileId() {
    return lastFileId + 1;
  }

  /** A handle that no chunk has had. */
  public long nextHandle() {
    return handles.last() + 1;
  }

  GivenHandles handles() {
    return handles;
  }

  /** Whether this operation log ever gave out the handle. */
  public boolean hasGiven(long handle) {
    return handles.contains(handle);
  }

  public Metadata after(GfsEvent.Batch batch) {
    Metadata now = this;
    for (GfsEvent event : batch.events()) {
      now = now.after(event, batch.millis());
    }
    for (GfsEvent event : batch.retirements()) {
      now = now.after(event, batch.millis());
    }
    return now;
  }

  public Metadata after(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.QuotaEvent) {
      return with(QuotaEvents.after(this, event, names));
    }
    Metadata next = afterOtherEvent(event, millis);
    return names.quotas().isEmpty() ? next : next.with(QuotaEvents.after(this, event, next.names));
  }

  private Metadata afterOtherEvent(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.Answered answered) {
      GivenAnswers.Key key = new GivenAnswers.Key(answered.node(), answered.actor(), answered.id());
      GivenAnswers more = answers.with(new GivenAnswers.Given(key, millis, answered.answer()));
      return new Metadata(names, more, retiring, lastFileId, handles, snapshot);
    } else if (event instanceof GfsEvent.Obsolete) {
      return this;
    } else if (event instanceof GfsEvent.Sharing sharing) {
      return SharingEvents.after(this, sharing, millis);
    } else if (event instanceof GfsEvent.PackEvent packing) {
      return PackEvents.after(this, packing, millis);
    } else if (event instanceof GfsEvent.RetirementBegun begun) {
      return withRetiring(retiring.plus(begun.node()));
    } else if (event instanceof GfsEvent.RetirementEnded ended) {
      return withRetiring(retiring.minus(ended.node()));
    }
    return afterFileEvent(event, millis);
  }

  private Metadata afterFileEvent(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.DraftOpened opened) {
      return withFile(
          FileRow.created(
              opened.fileId(), FileKind.PLAIN, opened.chunkSize(), opened.replication(), millis));
    } else if (event instanceof GfsEvent.RecordsCreated made) {
      return withFile(
              FileRow.created(
                  made.fileId(), FileKind.RECORDS, made.chunkSize(), made.replication(), millis))
          .edited(edit -> edit.publish(made.fileId(), NamespacePath.of(made.path()), millis));
    } else if (event instanceof GfsEvent.Published done) {
      return edited(
              edit -> FileChunks.finish(edit, names.file(done.fileId()), done.length(), millis))
          .edited(edit -> edit.publish(done.fileId(), NamespacePath.of(done.path()), millis));
    } else if (event instanceof GfsEvent.DraftDropped dropped) {
      FileRow draft = names.file(dropped.fileId()).row();
      return edited(edit -> edit.put(draft.placed(draft.id(), 0, "", millis)));
    } else if (event instanceof GfsEvent.Forgotten forgotten) {
      return edited(edit -> forgotten.fileIds().forEach(id -> FileChunks.forget(edit, id)));
    } else if (event instanceof GfsEvent.ReplicationSet set) {
      FileRow file = names.file(set.fileId()).row();
      FileRow now = file.described(set.replication(), file.attributes(), file.modifiedMillis());
      return edited(edit -> edit.update(file, now));
    }
    return afterNameEvent(event, millis);
  }

  private Metadata afterNameEvent(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.FolderMade made) {
      return edited(edit -> edit.makeFolder(NamespacePath.of(made.path()), millis));
    } else if (event instanceof GfsEvent.Deleted deleted) {
      return edited(edit -> edit.delete(entry(deleted.path()), millis));
    } else if (event instanceof GfsEvent.Renamed moved) {
      return edited(
          edit ->
              edit.rename(NamespacePath.of(moved.from()), NamespacePath.of(moved.to()), millis));
    } else if (event instanceof GfsEvent.AttributesSet set) {
      return edited(
          edit -> edit.describe(entry(set.path()), set.attributes(), set.modifiedMillis()));
    } else if (event instanceof GfsEvent.MetadataSet set) {
      return edited(edit -> edit.setMetadata(entry(set.path()).id(), set.metadata()));
    } else if (event instanceof GfsEvent.Hidden hidden) {
      return edited(edit -> edit.hide(new HiddenName(hidden.id(), hidden.path(), millis)))
          .counted(hidden.id(), handles);
    } else if (event instanceof GfsEvent.Undeleted back) {
      return edited(
          edit -> edit.undelete(back.id(), back.below(), NamespacePath.of(back.to()), millis));
    } else if (event instanceof GfsEvent.Expired expired) {
      return edited(edit -> expired.ids().forEach(id -> edit.expire(id, expired.atOnce())));
    } else if (event instanceof GfsEvent.Collected collected) {
      return edited(edit -> edit.collect(collected.most()));
    }
    return afterChunkEvent(event, millis);
  }

  private Metadata afterChunkEvent(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.ChunkAdded added) {
      FileRow file = names.file(added.fileId()).row();
      return edited(edit -> FileChunks.add(edit, file.modified(millis), added.handle()))
          .counted(lastFileId, handles.with(added.handle()));
    } else if (event instanceof GfsEvent.VersionRaised raised) {
      ChunkEntry chunk = chunk(raised.handle()).raisedTo(raised.version());
      return withChunk(chunk, holders().withJoiners(chunk, raised.joiners()));
    } else if (event instanceof GfsEvent.VersionSettled settled) {
      return withChunk(chunk(settled.handle()).settledAt(settled.version()), settled.holders());
    }
    throw new IllegalStateException("unknown event " + event);
  }

  /** With a copy of a file or tree that shares its chunks; takes time for each file and chunk. */
  Metadata copied(NamespacePath from, NamespacePath to, long millis) {
    NamespaceCopy copy = new NamespaceCopy(names, names, lastFileId);
    copy.atOnce(from, to, millis);
    return with(copy.names()).counted(copy.lastFileId(), handles);
  }

  /**
   * After a step of a large snapshot.
   *
   * @param rest null after the last
   */
  Metadata withSnapshot(Namespace newNames, long newLastFileId, SnapshotUnderWay rest) {
    return new Metadata(newNames, answers, retiring, newLastFileId, handles, rest);
  }

  /** With a draft that begins with so many bytes of a file, whose chunks it shares. */
  Metadata withDraftOf(long draftId, long fileId, long length, long millis) {
    FileEntry file = names.file(fileId);
    return edited(
            edit ->
                edit.add(
                    FileChunks.share(edit, file, draftId, length).from(fileId).modified(millis)))
        .edited(edit -> edit.keepHeaders(fileId, draftId))
        .counted(draftId, handles);
  }

  /** With a chunk that some file has, at a file's end or in place of another. */
  Metadata withSharedChunk(long fileId, int index, long handle) {
    return edited(edit -> FileChunks.putShared(edit, names.file(fileId).row(), index, handle));
  }

  /** With another {@link FileEntry#length()}, and the same chunks. */
  Metadata withLength(long fileId, long length, long millis) {
    FileRow file = names.file(fileId).row();
    FileRow now = file.sized(length, file.chunks(), file.firstChunk()).modified(millis);
    return edited(edit -> edit.update(file, now));
  }

  private Metadata withChunk(ChunkEntry chunk, List<String> holders) {
    return with(new Namespace(ChunkTable.with(names.tables(), chunk, holders)));
  }

  private Metadata withFile(FileRow file) {
    return edited(edit -> edit.add(file)).counted(file.id(), handles);
  }

  private Entry entry(String path) {
    return names.entry(NamespacePath.of(path));
  }

  Metadata edited(Consumer<NamespaceEditor> change) {
    NamespaceEditor editor = new NamespaceEditor(names.tables());
    change.accept(editor);
    return with(editor.names());
  }

  private Metadata with(Namespace newNames) {
    return new Metadata(newNames, answers, retiring, lastFileId, handles, snapshot);
  }

  Metadata withLastFileId(long fileId) {
    return counted(fileId, handles);
  }

  private Metadata counted(long fileId, GivenHandles given) {
    return new Metadata(names, answers, retiring, fileId, given, snapshot);
  }

  private Metadata withRetiring(TreePSet<String> nodes) {
    return new Metadata(names, answers, nodes, lastFileId, handles, snapshot);
  }
}
