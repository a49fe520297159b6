package dev.troupe.app.backup.services;

import static dev.troupe.app.gfs.GfsConnection.await;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.app.Screen;
import dev.troupe.app.backup.BackupFolder;
import dev.troupe.app.backup.Entry;
import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.FileService;
import dev.troupe.app.backup.Pieces;
import dev.troupe.app.backup.Pieces.Piece;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.storage.JobPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOConsumer;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * GFS in a backup. A piece is a chunk: that of a snapshot never changes under its handle. Of a file
 * of records it has the records, each behind its length in four bytes, the high one first.
 */
public final class GfsBackup implements FileService {
  private static final int PAGE = 1_000;
  private static final int ATTEMPTS = 5;

  private final GfsConnection connection;
  private final Gfs gfs;
  private final Screen screen;
  private final QuotaBackup quotas;
  private String snapshot;

  /** The snapshot, or empty if the live files are read. */
  private String root;

  /** Null if there is a snapshot. */
  private MovedFiles moved;

  GfsBackup(KnownCluster cluster, Screen screen) {
    this.screen = screen;
    this.connection = GfsConnection.open(cluster);
    this.gfs = connection.gfs();
    this.quotas = new QuotaBackup(connection);
  }

  @Override
  public void takeSnapshot(String name) {
    deleteSnapshot(name);
    quotas.read();
    snapshot = "/." + name;
    try {
      await(gfs.snapshot("/", snapshot));
      root = snapshot;
    } catch (GfsException e) {
      screen.line(
          "gfs: no snapshot (" + e.getMessage() + "), so each file is copied as of its own moment");
      root = "";
    }
  }

  @Override
  public void deleteSnapshot(String name) {
    if (exists("/." + name)) {
      await(gfs.deleteForGood("/." + name, true));
    }
  }

  @Override
  public void walk(Visitor visitor) throws IOException {
    moved = root.isEmpty() ? new MovedFiles(each -> list("/", each)) : null;
    list(
        root.isEmpty() ? "/" : root,
        file -> {
          String path = file.path().substring(root.length());
          if (root.isEmpty()) {
            visitor.visit(path, () -> unlessDeleted(() -> describeLive(file)));
          } else {
            // The questions of a whole batch are under way at once, and share their messages.
            CompletionStage<Found> found = describe(path, file);
            visitor.visit(path, () -> Optional.of(await(found)));
          }
        });
  }

  @Override
  public List<String> moved() throws IOException {
    return moved == null ? List.of() : moved.paths();
  }

  private void list(String folder, IOConsumer<FileStatus> visitor) throws IOException {
    List<FileStatus> page = page(folder, "");
    while (!page.isEmpty()) {
      for (FileStatus file : page) {
        if (!isScratch(file.path().substring(root.length()))) {
          visitor.accept(file);
          if (file.kind() == FileKind.FOLDER) {
            list(file.path(), visitor);
          }
        }
      }
      String last = GfsGlob.name(page.get(page.size() - 1));
      page = page.size() < PAGE ? List.of() : page(folder, last);
    }
  }

  private List<FileStatus> page(String folder, String after) {
    return unlessDeleted(() -> await(gfs.list(folder, after, PAGE))).orElse(List.of());
  }

  private <T> Optional<T> unlessDeleted(Supplier<T> question) {
    try {
      return Optional.of(question.get());
    } catch (GfsException e) {
      if (root.isEmpty() && e.why() == Refusal.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The chunks of a plain file never change. Only a snapshot ends the growth of one of records. */
  private Found describeLive(FileStatus listed) {
    String path = listed.path();
    FileStatus file = listed;
    for (int attempt = 0; attempt < ATTEMPTS && file.kind() != FileKind.RECORDS; attempt++) {
      Found found = await(describe(path, file));
      FileStatus now = file.kind() == FileKind.FOLDER ? file : await(gfs.stat(path));
      if (now.equals(file)) {
        moved.meet(file);
        return found;
      }
      file = now;
    }
    String copy = snapshot + "/" + Pieces.name(path);
    await(gfs.snapshot(path, copy));
    moved.meet(file);
    return await(describe(path, await(gfs.stat(copy))));
  }

  /**
   * The id of the live file, by which a restore tells originals from their snapshots. Ours has
   * numbered all files anew.
   */
  private CompletionStage<Long> liveId(String path, FileStatus file) {
    return path.equals(file.path())
        ? completedStage(file.fileId())
        : new GfsGlob(gfs).find(path).thenApply(live -> live.orElse(file).fileId());
  }

  /** Other backups' snapshots, and the files of running jobs, which no restored cluster knows. */
  private static boolean isScratch(String path) {
    return path.startsWith("/." + BackupFolder.SNAPSHOT_PREFIX) || path.equals(JobPaths.ROOT);
  }

  private CompletionStage<Found> describe(String path, FileStatus file) {
    CompletionStage<Optional<String>> metadata = gfs.objects().exportMetadata(file.path());
    boolean isEmpty = file.chunks() == 0;
    CompletionStage<String> target =
        (isEmpty ? completedStage(0L) : liveId(path, file)).thenCombine(metadata, Entry::targetOf);
    CompletionStage<List<FileChunk>> chunks =
        isEmpty ? completedStage(List.of()) : gfs.locations(file.path());
    return chunks
        .thenCompose(all -> pieces(file, all))
        .thenCombine(target, (pieces, itsTarget) -> found(path, file, pieces, itsTarget));
  }

  private CompletionStage<List<Piece>> pieces(FileStatus file, List<FileChunk> chunks) {
    CompletionStage<List<Long>> versions =
        file.kind() == FileKind.RECORDS && !chunks.isEmpty()
            ? gfs.versions(file)
            : completedStage(List.of());
    return versions.thenApply(
        all -> chunks.stream().map(chunk -> piece(file, chunk, pieceName(chunk, all))).toList());
  }

  private Found found(String path, FileStatus file, List<Piece> pieces, String target) {
    FileAttributes attributes = file.attributes();
    Entry entry =
        new Entry(
            path,
            switch (file.kind()) {
              case FOLDER -> Kind.FOLDER;
              case PLAIN -> Kind.FILE;
              case RECORDS -> Kind.RECORDS;
            },
            pieces.stream().mapToLong(Piece::length).sum(),
            Instant.ofEpochMilli(file.modifiedMillis()).toString(),
            Instant.ofEpochMilli(attributes.accessedMillis()).toString(),
            attributes.permission(),
            attributes.owner(),
            attributes.group(),
            file.replication(),
            file.chunkSize(),
            target,
            pieces.stream().map(Piece::name).toList(),
            null,
            null);
    return new Found(file.kind() == FileKind.FOLDER ? quotas.saved(entry) : entry, pieces);
  }

  /**
   * A cluster that goes back to a copy of its folders fills a chunk of records a second time, under
   * the same handle but another version.
   *
   * @param versions empty for a plain file
   */
  public static String pieceName(FileChunk chunk, List<Long> versions) {
    String version = versions.isEmpty() ? "" : " " + versions.get(chunk.index());
    // The small files of a pack have one handle.
    String start = chunk.start() == 0 ? "" : " at " + chunk.start();
    return Pieces.name(chunk.handle() + " " + chunk.length() + version + start);
  }

  private Piece piece(FileStatus file, FileChunk chunk, String name) {
    return new Piece(name, chunk.length(), /* compressed= */ false, out -> copy(file, chunk, out));
  }

  private void copy(FileStatus file, FileChunk chunk, OutputStream out) throws IOException {
    if (file.kind() == FileKind.RECORDS) {
      copy(gfs.records(file.path(), chunk.index()).map(GfsBackup::withLength), out);
    } else if (chunk.length() > GfsLimits.PIECE) {
      copy(gfs.read(file, chunk.offset(), chunk.length()), out);
    } else {
      out.write(await(gfs.readAt(file, chunk.offset(), (int) chunk.length())).toArrayUnsafe());
    }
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
    switch (entry.kind()) {
      case FOLDER -> await(GfsWriter.making(gfs, entry).mkdirs(entry.path()));
      case RECORDS -> createTogether(List.of(entry), pieces);
      default -> new GfsWriter(connection, pieces).writePlain(entry);
    }
  }

  @Override
  public boolean isSmall(Entry entry) {
    return entry.kind() == Kind.FILE && entry.length() <= GfsWriter.SMALL_FILE;
  }

  @Override
  public void createSmall(List<Entry> entries, Pieces pieces) throws IOException {
    new GfsWriter(connection, pieces).writeSmall(entries);
  }

  @Override
  public long createFrom(List<Entry> bases, Entry entry, Pieces pieces) {
    return new GfsWriter(connection, pieces).writePlain(entry, bases);
  }

  @Override
  public long createTogether(List<Entry> entries, Pieces pieces) {
    return new GfsWriter(connection, pieces).writeRecords(entries);
  }

  @Override
  public void finishFolder(Entry entry) {
    FileAttributes now = await(gfs.stat(entry.path())).attributes();
    await(
        GfsWriter.setAttributes(
            gfs, entry.path(), entry.keeping(now.owner(), now.group(), now.permission())));
    quotas.restore(entry);
  }

  @Override
  public void close() {
    connection.close();
  }
}
