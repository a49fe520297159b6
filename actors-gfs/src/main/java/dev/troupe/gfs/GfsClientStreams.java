package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** {@link Gfs} over a {@link GfsClient}. */
final class GfsClientStreams extends GfsClientNames {

  /** Entries of a folder, or chunks of a file, in one answer of the master. */
  private static final int PAGE = 500;

  private final ActorSystem<?> system;
  private final ClientSettings settings;
  private final ActorRef<GfsClient.Command> client;
  private final Duration longest;
  private final AtomicLong sessions = new AtomicLong();

  GfsClientStreams(ActorSystem<?> system, GfsClientWorld world) {
    this.system = system;
    this.settings = world.settings();
    this.client =
        system.systemActorOf(
            GfsClient.create(world),
            "gfs-client-%016x".formatted(world.random().nextLong()),
            Props.empty());
    // The client itself keeps the time limit, for each piece from the moment when its turn comes.
    this.longest = settings.timeLimit().multipliedBy(settings.writeWindow() + 2L);
  }

  private <T> CompletionStage<T> ask(
      Function<ActorRef<StatusReply<T>>, GfsClient.Command> command) {
    return plain(AskPattern.askWithStatus(client, command, longest, system.scheduler()));
  }

  /**
   * The same result, on the system's dispatcher. What Pekko returns is made of a future of Scala,
   * and has each step that follows done elsewhere: with two processors by a new thread each time.
   */
  private <T> CompletionStage<T> plain(CompletionStage<T> stage) {
    CompletableFuture<T> result = new CompletableFuture<>();
    stage.whenCompleteAsync(
        (value, failure) -> {
          if (failure == null) {
            result.complete(value);
          } else {
            result.completeExceptionally(failure);
          }
        },
        system.executionContext());
    return result;
  }

  @Override
  CompletionStage<Answer> askMaster(String path, BiFunction<Address, Long, MasterRequest> request) {
    return ask(replyTo -> new GfsClient.Ask(path, request, replyTo));
  }

  @Override
  public CompletionStage<Done> mkdirs(String path) {
    return askMaster(path, (self, id) -> new GfsMessage.MakeFolder(self, id, path))
        .thenApply(answer -> Done.getInstance());
  }

  @Override
  public CompletionStage<FileStatus> stat(String path) {
    return askMaster(path, (self, id) -> new GfsMessage.Stat(self, id, path))
        .thenApply(answer -> ((GfsMessage.Status) answer).file());
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path) {
    return list(path, "", Integer.MAX_VALUE);
  }

  @Override
  public CompletionStage<List<FileStatus>> list(String path, String after, int most) {
    if (most < 1) {
      throw new IllegalArgumentException("most must be at least 1");
    }
    CompletableFuture<List<FileStatus>> all = new CompletableFuture<>();
    list(path, after, most, new ArrayList<>(), all);
    return all;
  }

  private void list(
      String path,
      String after,
      int most,
      List<FileStatus> found,
      CompletableFuture<List<FileStatus>> all) {
    int page = Math.min(most - found.size(), PAGE);
    askMaster(path, (self, id) -> new GfsMessage.ListFolder(self, id, path, after, page))
        .thenAccept(
            answer -> {
              GfsMessage.Listing listing = (GfsMessage.Listing) answer;
              found.addAll(listing.files());
              if (listing.more() && found.size() < most) {
                list(path, name(found.get(found.size() - 1)), most, found, all);
              } else {
                all.complete(Collections.unmodifiableList(found));
              }
            })
        .exceptionally(
            failure -> {
              all.completeExceptionally(failure.getCause());
              return null;
            });
  }

  private static String name(FileStatus file) {
    return file.path().substring(file.path().lastIndexOf('/') + 1);
  }

  @Override
  public CompletionStage<Done> delete(String path, boolean recursive) {
    return askMaster(path, (self, id) -> new GfsMessage.Delete(self, id, path, recursive))
        .thenApply(answer -> Done.getInstance());
  }

  @Override
  public CompletionStage<Done> rename(String from, String to, boolean overwrite) {
    return askMaster(from, (self, id) -> new GfsMessage.Rename(self, id, from, to, overwrite))
        .thenApply(answer -> Done.getInstance());
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path) {
    return locations(path, 0, Integer.MAX_VALUE);
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path, int first, int most) {
    if (first < 0 || most < 1) {
      throw new IllegalArgumentException("first must be at least 0, and most at least 1");
    }
    return stat(path)
        .thenApply(
            file -> {
              if (file.kind() == FileKind.FOLDER) {
                throw GfsClientRules.notOfKind(path, file.kind());
              }
              return file;
            })
        .thenCompose(
            file ->
                Source.range(first, Math.max(first, file.chunks() - 1), PAGE)
                    .mapAsync(1, from -> places(path, file, from))
                    .mapConcat(places -> places.chunks())
                    .take(most)
                    .mapAsync(1, place -> chunk(path, file, place))
                    .runWith(Sink.seq(), system));
  }

  private CompletionStage<GfsMessage.Places> places(String path, FileStatus file, int first) {
    return askMaster(
            path, (self, id) -> new GfsMessage.Locate(self, id, file.fileId(), first, PAGE))
        .thenApply(answer -> (GfsMessage.Places) answer);
  }

  private CompletionStage<FileChunk> chunk(String path, FileStatus file, ChunkPlace place) {
    long offset = place.index() * file.chunkSize();
    List<Address> good = place.lost() ? List.of() : place.replicas();
    List<String> nodes = good.stream().map(Address::node).sorted().toList();
    return end(path, file, place.index())
        .thenApply(
            end ->
                new FileChunk(
                    place.index(), offset, end, nodes, HexFormat.of().toHexDigits(place.handle())));
  }

  /** How many bytes a chunk has; the master does not know it of one that records go into. */
  private CompletionStage<Long> end(String path, FileStatus file, int chunk) {
    long known = Math.min(file.chunkSize(), file.length() - chunk * file.chunkSize());
    if (file.kind() == FileKind.PLAIN || known == file.chunkSize()) {
      return CompletableFuture.completedFuture(known);
    }
    return readPiece(path, file, new ReadRules.Piece(chunk, 0, 0), false)
        .thenApply(GfsMessage.Bytes::length);
  }

  private CompletionStage<GfsMessage.Bytes> readPiece(
      String path, FileStatus file, ReadRules.Piece piece, boolean whole) {
    return ask(
        replyTo ->
            new GfsClient.ReadPiece(
                path, file.fileId(), piece.chunk(), piece.offset(), piece.most(), whole, replyTo));
  }

  @Override
  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return read(path, opened(path, FileKind.PLAIN), offset, length);
  }

  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    return file.kind() == FileKind.PLAIN
        ? read(file.path(), Source.single(file), offset, length)
        : Source.failed(GfsClientRules.notOfKind(file.path(), file.kind()));
  }

  private Source<ByteString, NotUsed> read(
      String path, Source<FileStatus, NotUsed> opened, long offset, long length) {
    ReadRules.check(offset, length);
    return opened
        .mapConcat(file -> piecesOf(file, offset, length))
        .mapAsync(settings.readAhead(), piece -> readPiece(path, piece.first(), piece.second()));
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
    ReadRules.Piece blocks = ReadRules.inWholeBlocks(file, piece);
    int skipped = (int) (piece.offset() - blocks.offset());
    return readPiece(path, file, blocks, true)
        .thenApply(read -> ByteString.fromArrayUnsafe(read.bytes(), skipped, piece.most()));
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    if (file.kind() != FileKind.PLAIN) {
      return CompletableFuture.failedFuture(GfsClientRules.notOfKind(file.path(), file.kind()));
    }
    ReadRules.check(offset, length);
    List<ReadRules.Piece> pieces = new ArrayList<>();
    for (var all = ReadRules.pieces(file, offset, length); all.hasNext(); ) {
      if (pieces.size() == settings.readAhead()) {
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

  private Source<FileStatus, NotUsed> opened(String path, FileKind kind) {
    return Source.completionStage(stat(path))
        .map(
            file -> {
              if (file.kind() != kind) {
                throw GfsClientRules.notOfKind(path, file.kind());
              }
              return file;
            });
  }

  private Source<byte[], NotUsed> pieces(
      String path, FileStatus file, long begin, long end, boolean whole) {
    return Source.fromIterator(() -> ReadRules.pieces(file.chunkSize(), begin, end))
        .mapAsync(settings.readAhead(), piece -> readPiece(path, file, piece, whole))
        .map(GfsMessage.Bytes::bytes);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return sink(session -> new GfsClient.BeginWrite(session, path, options));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return sink(session -> new GfsClient.BeginAppend(session, path, 0));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(FileStatus file) {
    return sink(session -> new GfsClient.BeginAppend(session, file.path(), file.fileId()));
  }

  @Override
  public CompletionStage<FileStatus> truncate(String path, long length) {
    return ask(replyTo -> new GfsClient.Truncate(path, length, replyTo));
  }

  @Override
  public CompletionStage<FileStatus> concat(String target, List<String> sources) {
    return plain(new Concatenation(this, system).run(target, sources));
  }

  @Override
  public CompletionStage<Done> snapshot(String from, String to) {
    return askMaster(from, (self, id) -> new GfsMessage.Snapshot(self, id, from, to))
        .thenApply(answer -> Done.getInstance());
  }

  private Sink<ByteString, CompletionStage<FileStatus>> sink(
      LongFunction<GfsClient.Command> begin) {
    return Sink.fromMaterializer(
            (materializer, attributes) -> {
              long session = sessions.incrementAndGet();
              client.tell(begin.apply(session));
              return WritePieces.flow()
                  .mapAsync(
                      settings.writeWindow(),
                      piece ->
                          this.<Done>ask(
                              replyTo -> new GfsClient.WritePiece(session, piece, replyTo)))
                  .toMat(Sink.ignore(), Keep.right())
                  .mapMaterializedValue(written -> publish(session, plain(written)));
            })
        .mapMaterializedValue(status -> plain(status).thenCompose(file -> file));
  }

  private CompletionStage<FileStatus> publish(long session, CompletionStage<Done> written) {
    return written
        .thenCompose(
            done -> this.<FileStatus>ask(replyTo -> new GfsClient.EndWrite(session, replyTo)))
        .whenComplete((file, failure) -> client.tell(new GfsClient.ForgetWrite(session)));
  }

  @Override
  public CompletionStage<FileStatus> writeString(String path, String text) {
    return Source.single(ByteString.fromString(text))
        .runWith(write(path, WriteOptions.replace()), system);
  }

  @Override
  public CompletionStage<String> readString(String path) {
    return whole(read(path)).thenApply(ByteString::utf8String);
  }

  private CompletionStage<ByteString> whole(Source<ByteString, NotUsed> bytes) {
    return plain(bytes.runFold(ByteString.emptyByteString(), ByteString::concat, system));
  }

  @Override
  public CompletionStage<Done> append(String path, ByteString record) {
    return ask(replyTo -> new GfsClient.Append(path, record, replyTo));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path) {
    return opened(path, FileKind.RECORDS)
        .flatMapConcat(
            file ->
                Source.range(0, file.chunks() - 1)
                    .flatMapConcat(chunk -> records(path, file, chunk)));
  }

  @Override
  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return opened(path, FileKind.RECORDS).flatMapConcat(file -> records(path, file, chunk));
  }

  private Source<ByteString, NotUsed> records(String path, FileStatus file, int chunk) {
    long begin = chunk * file.chunkSize();
    return Source.completionStage(end(path, file, chunk))
        // A full chunk is so on all of its replicas: a shorter one is of a time before that.
        .flatMapConcat(
            length -> pieces(path, file, begin, begin + length, length == file.chunkSize()))
        .statefulMap(
            () -> new RecordScanner(file.originId()),
            (scanner, bytes) -> Pair.create(scanner, scanner.add(bytes)),
            scanner -> Optional.of(scanner.end()))
        .mapConcat(records -> records);
  }

  @Override
  public CompletionStage<Retirement> retire(String node) {
    String what = "retiring " + node;
    return askMaster(what, (self, id) -> new GfsMessage.Retire(self, id, node))
        .thenCompose(
            done -> askMaster(what, (self, id) -> new GfsMessage.AskRetirement(self, id, node)))
        .thenApply(answer -> ((GfsMessage.Retiring) answer).progress());
  }

  @Override
  public CompletionStage<Done> endRetirement(String node) {
    return askMaster(
            "ending the retirement of " + node,
            (self, id) -> new GfsMessage.EndRetirement(self, id, node))
        .thenApply(answer -> Done.getInstance());
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return Source.unfoldAsync(
        new GfsMessage.Checked(0, null, true, "", null),
        last ->
            last.more()
                ? askMaster(
                        path,
                        (self, id) ->
                            new GfsMessage.Check(self, id, path, last.after(), last.begun()))
                    .thenApply(answer -> (GfsMessage.Checked) answer)
                    .thenApply(next -> Optional.of(Pair.create(next, next.step())))
                : CompletableFuture.completedFuture(Optional.empty()));
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return plain(usageAfter(List.of()));
  }

  private CompletionStage<List<ChunkServerUsage>> usageAfter(List<ChunkServerUsage> known) {
    String after = known.isEmpty() ? "" : known.get(known.size() - 1).node();
    return askMaster("the chunkservers", (self, id) -> new GfsMessage.AskUsage(self, id, after))
        .thenApply(answer -> (GfsMessage.Usage) answer)
        .thenCompose(
            page -> {
              List<ChunkServerUsage> all =
                  Stream.concat(known.stream(), page.servers().stream()).toList();
              return page.more() ? usageAfter(all) : CompletableFuture.completedFuture(all);
            });
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return plain(
        askMaster("balancing", (self, id) -> new GfsMessage.Balance(self, id, percent))
            .thenApply(answer -> ((GfsMessage.Balanced) answer).progress()));
  }

  @Override
  public void close() {
    client.tell(GfsClient.Stop.INSTANCE);
  }
}
