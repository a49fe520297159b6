package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.pcollections.TreePMap;

/**
 * All that the master's operation log tells (§2.6.3). Immutable, so that a checkpoint can be
 * written while the master goes on.
 */
final class MasterState {

  static final MasterState EMPTY = numberedFrom(0);

  /** Handles and file ids of one operation log have the same upper half. */
  private static final int HALF = 32;

  /**
   * A checkpoint: what a snapshot holds.
   *
   * @param holders with {@code holdersOfChunks} a {@link ChunkHolders.Table}
   */
  @Growing
  record Checkpoint(
      List<Folder> folders,
      List<MasterFile> files,
      List<MasterChunk> chunks,
      List<MasterAnswers.Given> answers,
      long lastFileId,
      long lastHandle,
      List<String> retiring,
      List<List<String>> holders,
      List<Integer> holdersOfChunks)
      implements KryoMessage {

    /** A folder and when it was made. */
    record Folder(NamespacePath path, long madeMillis) implements KryoMessage {}
  }

  private final Namespace names;
  private final TreePMap<Long, MasterChunk> chunks;
  private final ChunkHolders holders;
  private final MasterAnswers answers;
  private final long lastFileId;
  private final long lastHandle;

  private MasterState(
      Namespace names,
      TreePMap<Long, MasterChunk> chunks,
      ChunkHolders holders,
      MasterAnswers answers,
      long lastFileId,
      long lastHandle) {
    this.names = names;
    this.chunks = chunks;
    this.holders = holders;
    this.answers = answers;
    this.lastFileId = lastFileId;
    this.lastHandle = lastHandle;
  }

  /** Nothing yet; handles and file ids are counted from this number. */
  private static MasterState numberedFrom(long base) {
    return new MasterState(
        Namespace.EMPTY, TreePMap.empty(), ChunkHolders.EMPTY, MasterAnswers.EMPTY, base, base);
  }

  /**
   * Where an operation log begins. Chunkservers may have replicas that another operation log knows:
   * that of a lost disk, or of another node. So its numbers are ones that no other has.
   */
  static MasterState begin(RandomGenerator random) {
    return numberedFrom((long) random.nextInt(1, Integer.MAX_VALUE) << HALF);
  }

  Namespace names() {
    return names;
  }

  /** All chunks by their handles. */
  TreePMap<Long, MasterChunk> chunks() {
    return chunks;
  }

  /** Null if there is no such chunk, or not any more. */
  MasterChunk chunk(long handle) {
    return chunks.get(handle);
  }

  ChunkHolders holders() {
    return holders;
  }

  MasterAnswers answers() {
    return answers;
  }

  /** An id that no file has had. */
  long nextFileId() {
    return lastFileId + 1;
  }

  /** A handle that no chunk has had. */
  long nextHandle() {
    return lastHandle + 1;
  }

  /** Whether this operation log ever gave out the handle. */
  boolean hasGiven(long handle) {
    return handle >>> HALF == lastHandle >>> HALF && handle <= lastHandle;
  }

  MasterState after(GfsEvent.Batch batch) {
    MasterState now = this;
    for (GfsEvent event : batch.events()) {
      now = now.after(event, batch.millis());
    }
    for (GfsEvent event : batch.retirements()) {
      now = now.after(event, batch.millis());
    }
    return now;
  }

  MasterState after(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.FolderMade made) {
      return with(names.withFolder(NamespacePath.of(made.path()), millis));
    } else if (event instanceof GfsEvent.DraftOpened opened) {
      return withFile(
          MasterFile.created(
              opened.fileId(),
              FileKind.PLAIN,
              null,
              opened.chunkSize(),
              opened.replication(),
              millis));
    } else if (event instanceof GfsEvent.RecordsCreated created) {
      MasterFile file =
          MasterFile.created(
              created.fileId(),
              FileKind.RECORDS,
              NamespacePath.of(created.path()),
              created.chunkSize(),
              created.replication(),
              millis);
      return withFile(file).with(names.withPublished(file, millis));
    } else if (event instanceof GfsEvent.Published published) {
      return published(published, millis);
    } else if (event instanceof GfsEvent.DraftDropped dropped) {
      return with(names.withFile(names.file(dropped.fileId()).deleted(millis)));
    } else if (event instanceof GfsEvent.Deleted deleted) {
      return with(names.without(NamespacePath.of(deleted.path()), millis));
    } else if (event instanceof GfsEvent.Renamed renamed) {
      return with(
          names.renamed(NamespacePath.of(renamed.from()), NamespacePath.of(renamed.to()), millis));
    } else if (event instanceof GfsEvent.Forgotten forgotten) {
      return forgotten(forgotten.fileIds());
    } else if (event instanceof GfsEvent.Answered answered) {
      MasterAnswers.Key key =
          new MasterAnswers.Key(answered.node(), answered.actor(), answered.id());
      return new MasterState(
          names,
          chunks,
          holders,
          answers.with(new MasterAnswers.Given(key, millis, answered.answer())),
          lastFileId,
          lastHandle);
    }
    return afterChunkEvent(event, millis);
  }

  private MasterState afterChunkEvent(GfsEvent event, long millis) {
    if (event instanceof GfsEvent.ChunkAdded added) {
      MasterFile file = names.file(added.fileId());
      MasterChunk chunk = new MasterChunk(added.handle(), file.id(), file.chunks().size(), 0, 0);
      return new MasterState(
          names.withFile(file.withChunk(added.handle(), millis)),
          chunks.plus(added.handle(), chunk),
          holders,
          answers,
          lastFileId,
          added.handle());
    } else if (event instanceof GfsEvent.VersionRaised raised) {
      return with(chunk(raised.handle()).raisedTo(raised.version()))
          .with(holders.withJoiners(raised.handle(), raised.joiners()));
    } else if (event instanceof GfsEvent.VersionSettled settled) {
      return with(chunk(settled.handle()).settledAt(settled.version()))
          .with(holders.with(settled.handle(), settled.holders()));
    } else if (event instanceof GfsEvent.RetirementBegun begun) {
      return with(holders.withRetiring(begun.node()));
    } else if (event instanceof GfsEvent.RetirementEnded ended) {
      return with(holders.withoutRetiring(ended.node()));
    }
    throw new IllegalStateException("unknown event " + event);
  }

  private MasterState with(Namespace newNames) {
    return new MasterState(newNames, chunks, holders, answers, lastFileId, lastHandle);
  }

  private MasterState with(ChunkHolders newHolders) {
    return new MasterState(names, chunks, newHolders, answers, lastFileId, lastHandle);
  }

  private MasterState with(MasterChunk chunk) {
    return new MasterState(
        names, chunks.plus(chunk.handle(), chunk), holders, answers, lastFileId, lastHandle);
  }

  private MasterState withFile(MasterFile file) {
    return new MasterState(names.withFile(file), chunks, holders, answers, file.id(), lastHandle);
  }

  private MasterState published(GfsEvent.Published event, long millis) {
    MasterFile draft = names.file(event.fileId());
    MasterFile file = draft.published(NamespacePath.of(event.path()), event.length(), millis);
    List<Long> behind = draft.chunks().subList(file.chunks().size(), draft.chunks().size());
    return new MasterState(
        names.withPublished(file, millis),
        chunks.minusAll(behind),
        holders.without(behind),
        answers,
        lastFileId,
        lastHandle);
  }

  private MasterState forgotten(List<Long> fileIds) {
    Namespace left = names;
    TreePMap<Long, MasterChunk> kept = chunks;
    ChunkHolders known = holders;
    for (Long fileId : fileIds) {
      kept = kept.minusAll(left.file(fileId).chunks());
      known = known.without(left.file(fileId).chunks());
      left = left.forgotten(fileId);
    }
    return new MasterState(left, kept, known, answers, lastFileId, lastHandle);
  }

  /** Only gathers references: the snapshot store turns them into bytes on a thread of its own. */
  Checkpoint checkpoint() {
    List<Checkpoint.Folder> folders = new ArrayList<>();
    for (Map.Entry<NamespacePath, Namespace.Entry> entry : names.entries().entrySet()) {
      if (entry.getValue().isFolder()) {
        folders.add(new Checkpoint.Folder(entry.getKey(), entry.getValue().madeMillis()));
      }
    }
    List<MasterChunk> all = new ArrayList<>(chunks.values());
    ChunkHolders.Table table = holders.table(all);
    return new Checkpoint(
        folders,
        new ArrayList<>(names.files().values()),
        all,
        answers.all(),
        lastFileId,
        lastHandle,
        List.copyOf(holders.retiring()),
        table.sets(),
        table.setOfChunk());
  }

  /** Clients wait for this when the master moves; an immutable tree is built fastest at once. */
  static MasterState of(Checkpoint checkpoint) {
    TreeMap<NamespacePath, Namespace.Entry> entries = new TreeMap<>();
    for (Checkpoint.Folder folder : checkpoint.folders()) {
      entries.put(folder.path(), new Namespace.Entry(0, folder.madeMillis()));
    }
    TreeMap<Long, MasterFile> files = new TreeMap<>();
    for (MasterFile file : checkpoint.files()) {
      files.put(file.id(), file);
      if (file.path() != null) {
        entries.put(file.path(), new Namespace.Entry(file.id(), 0));
      }
    }
    TreeMap<Long, MasterChunk> chunks = new TreeMap<>();
    checkpoint.chunks().forEach(chunk -> chunks.put(chunk.handle(), chunk));
    return new MasterState(
        new Namespace(
            TreePMap.fromSortedMap(entries),
            TreePMap.fromSortedMap(files),
            checkpoint.folders().size()),
        TreePMap.fromSortedMap(chunks),
        ChunkHolders.read(checkpoint),
        MasterAnswers.of(checkpoint.answers()),
        checkpoint.lastFileId(),
        checkpoint.lastHandle());
  }
}
