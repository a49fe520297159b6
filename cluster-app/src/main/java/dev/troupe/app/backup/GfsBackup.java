package dev.troupe.app.backup;

import static dev.troupe.app.gfs.GfsConnection.await;

import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.Pieces.Piece;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.RecordFormat;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.JobPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/**
 * GFS in a backup. A piece is a chunk: that of a snapshot never changes under its handle. Of a file
 * of records it has the records, each behind its length in four bytes, the high one first.
 */
final class GfsBackup implements FileService {
  private static final int PAGE = 1_000;
  private static final int READ_BYTES = 256 << 10;

  /** Records of so many bytes are appended at once: well below what the client queues. */
  private static final long APPEND_BYTES = 4 << 20;

  /** What a record counts beside its bytes, so that the number of small ones is bounded too. */
  private static final int RECORD_COST = 1 << 10;

  private final GfsConnection connection;
  private final Gfs gfs;
  private String root;

  GfsBackup(GfsConnection connection) {
    this.connection = connection;
    this.gfs = connection.gfs();
  }

  @Override
  public void takeSnapshot(String name) {
    deleteSnapshot(name);
    root = "/." + name;
    await(gfs.snapshot("/", root));
  }

  @Override
  public void deleteSnapshot(String name) {
    if (exists("/." + name)) {
      await(gfs.deleteForGood("/." + name, true));
    }
  }

  @Override
  public void walk(Visitor visitor) throws IOException {
    walk(root, visitor);
  }

  private void walk(String folder, Visitor visitor) throws IOException {
    List<FileStatus> page = await(gfs.list(folder, "", PAGE));
    while (!page.isEmpty()) {
      for (FileStatus file : page) {
        if (!isScratch(file.path().substring(root.length()))) {
          visitor.visit(() -> describe(file));
          if (file.kind() == FileKind.FOLDER) {
            walk(file.path(), visitor);
          }
        }
      }
      String last = GfsGlob.name(page.get(page.size() - 1));
      page = page.size() < PAGE ? List.of() : await(gfs.list(folder, last, PAGE));
    }
  }

  /** Other backups' snapshots, and the files of running jobs, which no restored cluster knows. */
  private static boolean isScratch(String path) {
    return path.startsWith("/." + BackupFolder.SNAPSHOT_PREFIX) || path.equals(JobPaths.ROOT);
  }

  private Found describe(FileStatus file) {
    List<FileChunk> chunks = file.chunks() == 0 ? List.of() : await(gfs.locations(file.path()));
    List<Piece> pieces = chunks.stream().map(chunk -> piece(file, chunk)).toList();
    FileAttributes attributes = file.attributes();
    Entry entry =
        new Entry(
            file.path().substring(root.length()),
            switch (file.kind()) {
              case FOLDER -> Kind.FOLDER;
              case PLAIN -> Kind.FILE;
              case RECORDS -> Kind.RECORDS;
            },
            chunks.stream().mapToLong(FileChunk::length).sum(),
            Instant.ofEpochMilli(file.modifiedMillis()).toString(),
            Instant.ofEpochMilli(attributes.accessedMillis()).toString(),
            attributes.permission(),
            attributes.owner(),
            attributes.group(),
            file.replication(),
            file.chunkSize(),
            null,
            pieces.stream().map(Piece::name).toList());
    return new Found(entry, pieces);
  }

  private Piece piece(FileStatus file, FileChunk chunk) {
    return new Piece(
        Pieces.name(chunk.handle() + " " + chunk.length()),
        /* compressed= */ false,
        out ->
            copy(
                file.kind() == FileKind.PLAIN
                    ? gfs.read(file, chunk.offset(), chunk.length())
                    : gfs.records(file.path(), chunk.index()).map(GfsBackup::withLength),
                out));
  }

  private static ByteString withLength(ByteString record) {
    return ByteString.createBuilder()
        .putInt(record.size(), ByteOrder.BIG_ENDIAN)
        .append(record)
        .result();
  }

  private void copy(Source<ByteString, ?> bytes, OutputStream out) {
    await(
        bytes.runWith(
            Sink.<ByteString>foreach(some -> out.write(some.toArrayUnsafe()))
                .withAttributes(
                    ActorAttributes.dispatcher(ActorAttributes.IODispatcher().dispatcher())),
            connection.system()));
  }

  @Override
  public boolean exists(String path) {
    return new GfsGlob(gfs).stat(path).isPresent();
  }

  @Override
  public void create(Entry entry, Pieces pieces) {
    if (entry.kind() == Kind.FOLDER) {
      await(gfs.mkdirs(entry.path()));
      return;
    }
    Source<ByteString, ?> bytes =
        Source.from(entry.pieces())
            .flatMapConcat(
                name -> StreamConverters.fromInputStream(() -> pieces.open(name), READ_BYTES));
    String draft = entry.draftPath();
    if (entry.kind() == Kind.FILE) {
      WriteOptions options = new WriteOptions(true, entry.replication(), entry.chunkSize());
      await(bytes.runWith(gfs.write(draft, options), connection.system()));
    } else if (appendRecords(draft, bytes)) {
      await(gfs.setReplication(draft, entry.replication()));
    } else {
      return; // Only a record makes a file of records.
    }
    setAttributes(draft, entry);
    await(gfs.rename(draft, entry.path(), false));
  }

  /** Returns whether there were any. */
  private boolean appendRecords(String draft, Source<ByteString, ?> bytes) {
    if (exists(draft)) {
      await(gfs.deleteForGood(draft, false));
    }
    int header = Integer.BYTES;
    await(
        bytes
            .via(Framing.lengthField(header, 0, header + RecordFormat.MOST, ByteOrder.BIG_ENDIAN))
            .map(record -> record.drop(header))
            .groupedWeighted(APPEND_BYTES, record -> (long) record.size() + RECORD_COST)
            .mapAsync(1, records -> appendAll(draft, records).thenApply(none -> records.size()))
            .run(connection.system()));
    return exists(draft);
  }

  private CompletableFuture<Void> appendAll(String path, List<ByteString> records) {
    return CompletableFuture.allOf(
        records.stream()
            .map(record -> gfs.append(path, record).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public void setAttributes(String path, Entry entry) {
    if (!entry.owner().isEmpty() || !entry.group().isEmpty()) {
      await(gfs.setOwner(path, orNull(entry.owner()), orNull(entry.group())));
    }
    if (entry.permission() >= 0) {
      await(gfs.setPermission(path, entry.permission()));
    }
    await(gfs.setTimes(path, millis(entry.modified()), millis(entry.accessed())));
  }

  private static String orNull(String name) {
    return name.isEmpty() ? null : name;
  }

  private static long millis(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  @Override
  public void close() {
    connection.close();
  }
}
