package dev.troupe.app.backup.services;

import static dev.troupe.app.gfs.GfsConnection.await;

import dev.troupe.app.backup.Entry;
import dev.troupe.app.backup.Pieces;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.gfs.UploadBatches;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.RecordFormat;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import java.io.IOException;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Builds the files of a restore in GFS, each under the name of its draft. */
final class GfsWriter {
  static final int SMALL_FILE = 256 << 10;
  private static final int READ_BYTES = 256 << 10;

  /** Records of so many bytes are appended at once: well below what the client queues. */
  private static final long APPEND_BYTES = 4 << 20;

  /** What a record counts beside its bytes, so that the number of small ones is bounded too. */
  private static final int RECORD_COST = 1 << 10;

  /** Files of records with the same first pieces, which the draft of the first of them has. */
  private record Branch(List<Entry> files, int pieces) {}

  private final GfsConnection connection;
  private final Gfs gfs;
  private final Pieces pieces;

  GfsWriter(GfsConnection connection, Pieces pieces) {
    this.connection = connection;
    this.gfs = connection.gfs();
    this.pieces = pieces;
  }

  /** A file or folder has its mode from the start, since users may be at work. */
  static Gfs making(Gfs gfs, Entry entry) {
    return gfs.onBehalfOf(new Requester("", false, entry.permission()));
  }

  void writePlain(Entry entry) {
    await(
        bytes(entry, 0, entry.pieces().size())
            .runWith(
                making(gfs, entry).write(entry.draftPath(), options(entry)), connection.system()));
    publish(entry);
  }

  private static WriteOptions options(Entry entry) {
    return new WriteOptions(true, entry.replication(), entry.chunkSize());
  }

  /** All files take each step together, so they share their messages and syncs. */
  void writeSmall(List<Entry> files) throws IOException {
    List<byte[]> contents = new ArrayList<>();
    for (Entry file : files) {
      contents.add(pieces.read(file.pieces()));
    }
    List<CompletionStage<FileStatus>> drafts = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      drafts.add(gfs.writeDraft(files.get(i).draftPath(), contents.get(i), options(files.get(i))));
    }
    drafts.forEach(GfsConnection::awaitEnd);
    List<CompletionStage<Done>> ends = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      Entry file = files.get(i);
      Gfs maker = making(gfs, file);
      ends.add(
          UploadBatches.publish(
                  maker, drafts.get(i), file.draftPath(), contents.get(i), options(file))
              .thenCompose(draft -> giveName(file)));
    }
    ends.forEach(GfsConnection::awaitEnd);
    ends.forEach(GfsConnection::await);
  }

  /** Returns how many bytes it could not share with the first of the bases that is unchanged. */
  long writePlain(Entry entry, List<Entry> bases) {
    for (Entry base : bases) {
      // A copy has the permission of its base, and no call takes one away.
      if ((entry.permission() >= 0 || base.permission() < 0) && snapshot(base, entry.draftPath())) {
        return finishCopy(entry, base);
      }
    }
    writePlain(entry);
    return entry.length();
  }

  /** False if somebody has changed the file since it was restored. */
  private boolean snapshot(Entry base, String draft) {
    delete(draft);
    if (new GfsGlob(gfs).stat(base.path()).filter(file -> isAsSaved(file, base)).isEmpty()) {
      return false;
    }
    await(gfs.snapshot(base.path(), draft));
    return isAsSaved(await(gfs.stat(draft)), base);
  }

  private static boolean isAsSaved(FileStatus file, Entry entry) {
    return file.kind() == FileKind.PLAIN
        && file.length() == entry.length()
        && file.chunkSize() == entry.chunkSize()
        && file.attributes().permission() == entry.permission()
        && file.modifiedMillis() == millis(entry.modified());
  }

  private long finishCopy(Entry entry, Entry base) {
    String draft = entry.draftPath();
    int common = entry.piecesInCommon(base);
    long shared = Math.min(entry.length(), common * entry.chunkSize());
    if (shared < base.length()) {
      await(gfs.truncate(draft, shared));
    }
    if (shared < entry.length()) {
      await(
          bytes(entry, common, entry.pieces().size())
              .runWith(gfs.appendTo(draft), connection.system()));
    }
    await(gfs.setReplication(draft, entry.replication()));
    await(gfs.setOwner(draft, entry.owner(), entry.group()));
    if (base.objectMetadata().isPresent()) {
      await(gfs.objects().importMetadata(draft, Optional.empty()));
    }
    publish(entry);
    return entry.length() - shared;
  }

  /** Appends each piece once, and takes a snapshot where files part. Returns the bytes written. */
  long writeRecords(List<Entry> files) {
    files.forEach(file -> delete(file.draftPath()));
    Deque<Branch> open = new ArrayDeque<>(List.of(new Branch(files, 0)));
    long written = 0;
    while (!open.isEmpty()) {
      Branch branch = open.pop();
      Entry first = branch.files().get(0);
      int at = branch.pieces();
      for (Branch next : branchesOff(branch)) {
        appendRecords(first, at, next.pieces());
        at = next.pieces();
        if (exists(first.draftPath())) {
          await(gfs.snapshot(first.draftPath(), next.files().get(0).draftPath()));
        }
        open.push(next);
      }
      appendRecords(first, at, first.pieces().size());
      if (exists(first.draftPath())) { // Only a record makes a file of records.
        await(gfs.setReplication(first.draftPath(), first.replication()));
        publish(first);
      }
      written += Math.max(0, first.length() - branch.pieces() * first.chunkSize());
    }
    return written;
  }

  private static List<Branch> branchesOff(Branch branch) {
    Entry first = branch.files().get(0);
    return branch.files().stream()
        .skip(1)
        .collect(Collectors.groupingBy(first::piecesInCommon, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(it -> new Branch(it.getValue(), it.getKey()))
        .toList();
  }

  private void appendRecords(Entry entry, int from, int to) {
    String draft = entry.draftPath();
    int header = Integer.BYTES;
    await(
        bytes(entry, from, to)
            .via(Framing.lengthField(header, 0, header + RecordFormat.MAX, ByteOrder.BIG_ENDIAN))
            .map(record -> record.drop(header))
            .groupedWeighted(APPEND_BYTES, record -> (long) record.size() + RECORD_COST)
            .mapAsync(1, records -> appendAll(draft, records).thenApply(none -> records.size()))
            .run(connection.system()));
  }

  private CompletableFuture<Void> appendAll(String path, List<ByteString> records) {
    return CompletableFuture.allOf(
        records.stream()
            .map(record -> gfs.append(path, record).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private Source<ByteString, ?> bytes(Entry entry, int from, int to) {
    return Source.from(entry.pieces().subList(from, to))
        .flatMapConcat(
            name -> StreamConverters.fromInputStream(() -> pieces.open(name), READ_BYTES));
  }

  private boolean exists(String path) {
    return new GfsGlob(gfs).stat(path).isPresent();
  }

  private void delete(String draft) {
    if (exists(draft)) {
      await(gfs.deleteForGood(draft, false));
    }
  }

  private void publish(Entry entry) {
    await(giveName(entry));
  }

  private CompletionStage<Done> giveName(Entry entry) {
    return setAttributes(gfs, entry.draftPath(), entry)
        .thenCompose(done -> gfs.rename(entry.draftPath(), entry.path(), false));
  }

  static CompletionStage<Done> setAttributes(Gfs gfs, String path, Entry entry) {
    CompletionStage<Done> set = CompletableFuture.completedStage(Done.getInstance());
    if (!entry.owner().isEmpty() || !entry.group().isEmpty()) {
      set = gfs.setOwner(path, entry.owner(), entry.group());
    }
    if (entry.permission() >= 0) {
      set = set.thenCompose(done -> gfs.setPermission(path, entry.permission()));
    }
    if (entry.objectMetadata().isPresent()) {
      set = set.thenCompose(done -> gfs.objects().importMetadata(path, entry.objectMetadata()));
    }
    return set.thenCompose(
        done -> gfs.setTimes(path, millis(entry.modified()), millis(entry.accessed())));
  }

  private static long millis(String time) {
    return Instant.parse(time).toEpochMilli();
  }
}
