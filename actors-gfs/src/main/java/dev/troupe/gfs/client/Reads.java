package dev.troupe.gfs.client;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The calls of {@link Gfs} that read files, in pieces of which a few are under way. */
public final class Reads {
  private final Asks client;

  public Reads(Asks client) {
    this.client = client;
  }

  /** How many bytes a chunk has; the master does not know it of one that records go into. */
  public CompletionStage<Long> end(String path, FileStatus file, int chunk) {
    long known = Math.min(file.chunkSize(), file.length() - chunk * file.chunkSize());
    if (file.kind() == FileKind.PLAIN || known == file.chunkSize()) {
      return CompletableFuture.completedFuture(known);
    }
    return readPiece(path, file, new ReadRules.Piece(chunk, 0, 0), false)
        .thenApply(GfsMessage.Bytes::length);
  }

  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return client
        .askMaster(path, (self, id) -> new GfsMessage.Locate(self, id, fileId, 0, 1))
        .thenApply(answer -> ((GfsMessage.Places) answer).file())
        .thenApply(
            file ->
                new FileStatus(
                    path,
                    fileId,
                    file.kind(),
                    file.length(),
                    file.chunks(),
                    file.chunkSize(),
                    file.replication(),
                    file.modifiedMillis(),
                    file.attributes(),
                    file.originId()));
  }

  public CompletionStage<Long> committedLength(FileStatus file) {
    int last = file.chunks() - 1;
    return last < 0
        ? CompletableFuture.completedFuture(0L)
        : committed(file.path(), file, last).thenApply(bytes -> last * file.chunkSize() + bytes);
  }

  /** Up to where records are read, see {@code CommittedLengths}. */
  private CompletionStage<Long> committed(String path, FileStatus file, int chunk) {
    if (file.length() >= (chunk + 1L) * file.chunkSize()) {
      // A replica of an older version may be full too, with padding in the place of records (§4.5).
      client.tell(new GfsClient.ForgetPlace(new ReadPlaces.Chunk(file.fileId(), chunk)));
      return end(path, file, chunk);
    }
    BiFunction<Address, Long, GfsMessage.MasterRequest> request =
        (self, id) -> new GfsMessage.Locate(self, id, file.fileId(), chunk, 1, true, true);
    return client
        .askMaster(path, request)
        .thenCompose(
            // Asking a replica renews the chunk's place too: one that was left behind has other
            // bytes.
            answer ->
                end(path, file, chunk)
                    .thenApply(
                        any -> answer instanceof GfsMessage.Committed all ? all.length() : any));
  }

  private CompletionStage<GfsMessage.Bytes> readPiece(
      String path, FileStatus file, ReadRules.Piece piece, boolean whole) {
    return readPiece(path, file, piece, whole, null);
  }

  private CompletionStage<GfsMessage.Bytes> readPiece(
      String path, FileStatus file, ReadRules.Piece piece, boolean whole, ScanPiece scan) {
    ReadPlaces.Chunk chunk = new ReadPlaces.Chunk(file.fileId(), piece.chunk());
    ReadPieces.Piece wanted =
        new ReadPieces.Piece(
            path, chunk, piece.offset(), piece.most(), whole, scan, file.modifiedMillis());
    return client.call(path, replyTo -> new GfsClient.ReadPiece(wanted, replyTo));
  }

  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return read(path, opened(path, FileKind.PLAIN), offset, length);
  }

  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    return file.kind() == FileKind.PLAIN
        ? read(file.path(), Source.single(file), offset, length)
        : Source.failed(Rules.notOfKind(file.path(), file.kind()));
  }

  private Source<ByteString, NotUsed> read(
      String path, Source<FileStatus, NotUsed> opened, long offset, long length) {
    ReadRules.check(offset, length);
    return opened
        .mapConcat(file -> piecesOf(file, offset, length))
        .mapAsync(
            client.settings.readAhead(), piece -> readPiece(path, piece.first(), piece.second()));
  }

  private static Iterable<Pair<FileStatus, ReadRules.Piece>> piecesOf(
      FileStatus file, long offset, long length) {
    return () ->
        new Iterator<>() {
          private final Iterator<ReadRules.Piece> pieces = ReadRules.pieces(file, offset, length);

          @Override
          public boolean hasNext() {
            return pieces.hasNext();
          }

          @Override
          public Pair<FileStatus, ReadRules.Piece> next() {
            return Pair.create(file, pieces.next());
          }
        };
  }

  private CompletionStage<ByteString> readPiece(
      String path, FileStatus file, ReadRules.Piece piece) {
    return readPiece(path, file, piece, true)
        .thenApply(read -> ByteString.fromArrayUnsafe(read.bytes()));
  }

  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    if (file.kind() != FileKind.PLAIN) {
      return CompletableFuture.failedFuture(Rules.notOfKind(file.path(), file.kind()));
    }
    ReadRules.check(offset, length);
    List<ReadRules.Piece> pieces = new ArrayList<>();
    for (var all = ReadRules.pieces(file, offset, length); all.hasNext(); ) {
      if (pieces.size() == client.settings.readAhead()) {
        return whole(read(file, offset, length)); // Only the stream bounds what is under way.
      }
      pieces.add(all.next());
    }
    CompletionStage<ByteString> read =
        CompletableFuture.completedFuture(ByteString.emptyByteString());
    for (ReadRules.Piece piece : pieces) {
      read = read.thenCombine(readPiece(file.path(), file, piece), ByteString::concat);
    }
    return read;
  }

  public CompletionStage<Done> scan(
      FileStatus file, long offset, long length, Consumer<ByteBuffer> reader) {
    if (file.kind() != FileKind.PLAIN) {
      return CompletableFuture.failedFuture(Rules.notOfKind(file.path(), file.kind()));
    }
    ReadRules.check(offset, length);
    CompletableFuture<Done> result = new CompletableFuture<>();
    scanNext(file, new FileScan(file, offset, length, reader), result);
    return result;
  }

  /** Asks for one piece at a time, for as long as the bytes come from files on this machine. */
  private void scanNext(FileStatus file, FileScan scan, CompletableFuture<Done> result) {
    Iterator<ReadRules.Piece> rest = scan.rest();
    if (!rest.hasNext()) {
      scan.end(null, result);
      return;
    }
    ScanPiece piece = new ScanPiece(scan, rest.next(), true);
    readPiece(file.path(), file, piece.range, true, piece)
        .thenAccept(
            read -> {
              if (!piece.show(read) || !scan.rest().hasNext()) {
                scan.end(null, result);
              } else if (piece.cameFromFile(read)) {
                // Not on this stack, which would grow with each answer that is there at once.
                client.system.executionContext().execute(() -> scanNext(file, scan, result));
              } else {
                scanAhead(file, scan).whenComplete((done, failed) -> scan.end(failed, result));
              }
            })
        .exceptionally(
            failure -> {
              scan.end(failure, result);
              return null;
            });
  }

  private CompletionStage<Done> scanAhead(FileStatus file, FileScan scan) {
    return client.plain(
        Source.fromIterator(scan::rest)
            .map(range -> new ScanPiece(scan, range, false))
            .mapAsync(
                client.settings.readAhead(),
                piece ->
                    readPiece(file.path(), file, piece.range, true, piece)
                        .thenApply(read -> Pair.create(piece, read)))
            .takeWhile(read -> read.first().show(read.second()))
            .run(client.system));
  }

  public CompletionStage<Optional<LocalReplica>> ownReplica(FileStatus file, int chunk) {
    long length = Math.min(file.chunkSize(), file.length() - chunk * file.chunkSize());
    return client
        .askMaster(
            file.path(), (self, id) -> new GfsMessage.Locate(self, id, file.fileId(), chunk, 1))
        .thenCompose(
            answer -> {
              List<ChunkPlace> found = ((GfsMessage.Places) answer).chunks();
              return found.isEmpty()
                  ? CompletableFuture.completedStage(Optional.empty())
                  : client.call(
                      file.path(),
                      replyTo -> new GfsClient.AskOwnReplica(found.get(0), length, replyTo));
            });
  }

  private Source<FileStatus, NotUsed> opened(String path, FileKind kind) {
    return Source.completionStage(
            client.askMaster(
                path, (self, id) -> new GfsMessage.Stat(self, id, path, true, false, false)))
        .map(
            answer -> {
              FileStatus file =
                  answer instanceof GfsMessage.Places places
                      ? places.file()
                      : ((GfsMessage.Status) answer).file();
              if (file.kind() != kind) {
                throw Rules.notOfKind(path, file.kind());
              }
              return file;
            });
  }

  private Source<byte[], NotUsed> pieces(
      String path, FileStatus file, long begin, long end, boolean whole) {
    return Source.fromIterator(() -> ReadRules.pieces(file.chunkSize(), begin, end))
        .mapAsync(client.settings.readAhead(), piece -> readPiece(path, file, piece, whole))
        .map(GfsMessage.Bytes::bytes);
  }

  public CompletionStage<ByteString> whole(Source<ByteString, NotUsed> bytes) {
    return client.plain(
        bytes.runFold(ByteString.emptyByteString(), ByteString::concat, client.system));
  }

  public Source<ByteString, NotUsed> records(String path) {
    return opened(path, FileKind.RECORDS)
        .flatMapConcat(
            file ->
                Source.range(0, file.chunks() - 1)
                    .flatMapConcat(chunk -> records(path, file, chunk, Long.MAX_VALUE)));
  }

  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return opened(path, FileKind.RECORDS)
        .flatMapConcat(file -> records(path, file, chunk, Long.MAX_VALUE));
  }

  public Source<ByteString, NotUsed> records(FileStatus file, int chunk, long end) {
    return file.kind() == FileKind.RECORDS
        ? records(file.path(), file, chunk, end)
        : Source.failed(Rules.notOfKind(file.path(), file.kind()));
  }

  private Source<ByteString, NotUsed> records(String path, FileStatus file, int chunk, long end) {
    long begin = chunk * file.chunkSize();
    return Source.completionStage(committed(path, file, chunk))
        // A full chunk is so on all of its replicas: a shorter one is of a time before that.
        .flatMapConcat(
            length ->
                pieces(
                    path, file, begin, Math.min(end, begin + length), length == file.chunkSize()))
        .statefulMap(
            () -> new RecordScanner(file.originId()),
            (scanner, bytes) -> Pair.create(scanner, scanner.add(bytes)),
            scanner -> Optional.of(scanner.end()))
        .mapConcat(records -> records);
  }
}
