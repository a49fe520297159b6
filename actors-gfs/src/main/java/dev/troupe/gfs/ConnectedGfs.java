package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.client.Asks;
import dev.troupe.gfs.client.Concatenation;
import dev.troupe.gfs.client.GfsClient;
import dev.troupe.gfs.client.NamespaceCalls;
import dev.troupe.gfs.client.ReadRules;
import dev.troupe.gfs.client.Reads;
import dev.troupe.gfs.client.Rules;
import dev.troupe.gfs.client.Writes;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.objects.ObjectClient;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.net.Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Implements {@link Gfs} by commands to a {@link GfsClient}. */
final class ConnectedGfs extends NamespaceCalls {

  /** Entries of a folder, or chunks of a file, in one answer of the master. */
  private static final int PAGE = 500;

  private final ActorSystem<?> system;
  private final Asks client;
  private final ClientSettings settings;
  private final Reads reads;
  private final Writes writes;
  private final ObjectStore objects;

  ConnectedGfs(ActorSystem<?> system, GfsClientWorld world) {
    this(system, new Asks(system, world), world.settings());
  }

  private ConnectedGfs(ActorSystem<?> system, Asks client, ClientSettings settings) {
    this.system = system;
    this.client = client;
    this.settings = settings;
    this.reads = new Reads(client);
    this.writes = new Writes(client);
    this.objects = new ObjectClient(system, reads::read, writes, settings.renewDraft());
  }

  @Override
  public Gfs onBehalfOf(Requester requester) {
    return new ConnectedGfs(system, client.onBehalfOf(requester), settings);
  }

  @Override
  public CompletionStage<Done> checkWrite(String path) {
    if (!client.requester().checked()) {
      return super.checkWrite(path);
    }
    return change(
            path, (self, id) -> new GfsMessage.Stat(self, id, path, false, false, false, true))
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof GfsException no && no.why() == Refusal.NOT_FOUND
                    ? super.checkWrite(path)
                    : CompletableFuture.failedStage(failure));
  }

  @Override
  public ObjectStore objects() {
    return objects;
  }

  @Override
  public CompletionStage<Answer> askMaster(
      String path, BiFunction<Address, Long, MasterRequest> request) {
    return client.askMaster(path, request);
  }

  @Override
  public CompletionStage<Done> mkdirs(String path) {
    return change(path, (self, id) -> new GfsMessage.MakeFolder(self, id, path));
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
  public CompletionStage<List<FileStatus>> list(String path, String after, int max) {
    if (max < 1) {
      throw new IllegalArgumentException("most must be at least 1");
    }
    CompletableFuture<List<FileStatus>> all = new CompletableFuture<>();
    list(path, after, max, new ArrayList<>(), all);
    return all;
  }

  private void list(
      String path,
      String after,
      int max,
      List<FileStatus> found,
      CompletableFuture<List<FileStatus>> all) {
    int page = Math.min(max - found.size(), PAGE);
    askMaster(path, (self, id) -> new GfsMessage.ListFolder(self, id, path, after, page, true))
        .thenAccept(
            answer -> {
              GfsMessage.Listing listing = PackedListing.of(answer);
              found.addAll(listing.files());
              if (listing.more() && found.size() < max) {
                list(path, name(found.get(found.size() - 1)), max, found, all);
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
    return change(path, (self, id) -> new GfsMessage.Delete(self, id, path, recursive));
  }

  @Override
  public CompletionStage<Done> rename(String from, String to, boolean overwrite) {
    return change(from, (self, id) -> new GfsMessage.Rename(self, id, from, to, overwrite));
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path) {
    return locations(path, 0, Integer.MAX_VALUE);
  }

  @Override
  public CompletionStage<List<FileChunk>> locations(String path, int first, int max) {
    if (first < 0 || max < 1) {
      throw new IllegalArgumentException("first must be at least 0, and most at least 1");
    }
    return locations(path, first, max, ReadRules::holders);
  }

  private CompletionStage<List<FileChunk>> locations(
      String path, int first, int max, Function<ChunkPlace, List<String>> nodes) {
    return stat(path)
        .thenApply(
            file -> {
              if (file.kind() == FileKind.FOLDER) {
                throw Rules.notOfKind(path, file.kind());
              }
              return file;
            })
        .thenCompose(file -> chunks(path, file, first, max, nodes));
  }

  private CompletionStage<List<FileChunk>> chunks(
      String path, FileStatus file, int first, int max, Function<ChunkPlace, List<String>> nodes) {
    if (file.chunks() == 1 && first == 0) { // A stream would cost more than the question.
      return places(path, file, 0)
          .thenApply(places -> places.chunks().get(0))
          .thenCompose(place -> chunk(path, file, place, nodes.apply(place)))
          .thenApply(List::of);
    }
    return Source.range(first, Math.max(first, file.chunks() - 1), PAGE)
        .mapAsync(1, from -> places(path, file, from))
        .mapConcat(places -> places.chunks())
        .take(max)
        .mapAsync(1, place -> chunk(path, file, place, nodes.apply(place)))
        .runWith(Sink.seq(), system);
  }

  @Override
  public CompletionStage<List<FileChunk>> locationsPrimaryFirst(String path) {
    return locations(path, 0, Integer.MAX_VALUE, ReadRules::holdersPrimaryFirst);
  }

  @Override
  public CompletionStage<List<Long>> versions(FileStatus file) {
    return Source.range(0, Math.max(0, file.chunks() - 1), PAGE)
        .mapAsync(1, from -> places(file.path(), file, from))
        .mapConcat(places -> places.chunks())
        .map(ChunkPlace::version)
        .runWith(Sink.seq(), system);
  }

  private CompletionStage<GfsMessage.Places> places(String path, FileStatus file, int first) {
    return askMaster(
            path, (self, id) -> new GfsMessage.Locate(self, id, file.fileId(), first, PAGE))
        .thenApply(answer -> (GfsMessage.Places) answer);
  }

  private CompletionStage<FileChunk> chunk(
      String path, FileStatus file, ChunkPlace place, List<String> nodes) {
    long offset = place.index() * file.chunkSize();
    return reads
        .end(path, file, place.index())
        .thenApply(
            end ->
                new FileChunk(
                    place.index(),
                    offset,
                    end,
                    nodes,
                    HexFormat.of().toHexDigits(place.handle()),
                    ReadRules.start(place)));
  }

  @Override
  public Source<ByteString, NotUsed> read(String path, long offset, long length) {
    return reads.read(path, offset, length);
  }

  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    return reads.read(file, offset, length);
  }

  @Override
  public CompletionStage<ByteString> readAt(FileStatus file, long offset, int length) {
    return reads.readAt(file, offset, length);
  }

  @Override
  public CompletionStage<Done> scan(
      FileStatus file, long offset, long length, Consumer<ByteBuffer> reader) {
    return reads.scan(file, offset, length, reader);
  }

  @Override
  public CompletionStage<Optional<LocalReplica>> ownReplica(FileStatus file, int chunk) {
    return reads.ownReplica(file, chunk);
  }

  @Override
  public Source<ByteString, NotUsed> records(String path) {
    return reads.records(path);
  }

  @Override
  public Source<ByteString, NotUsed> records(String path, int chunk) {
    return reads.records(path, chunk);
  }

  @Override
  public Source<ByteString, NotUsed> records(FileStatus file, int chunk, long length) {
    return reads.records(file, chunk, length);
  }

  @Override
  public CompletionStage<Long> committedLength(FileStatus file) {
    return reads.committedLength(file);
  }

  @Override
  public CompletionStage<FileStatus> statById(String path, long fileId) {
    return reads.statById(path, fileId);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return writes.sink(
        session -> new GfsClient.BeginWrite(session, path, options, client.requester()));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return writes.sink(session -> new GfsClient.BeginAppend(session, path, 0));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(FileStatus file) {
    return writes.sink(session -> new GfsClient.BeginAppend(session, file.path(), file.fileId()));
  }

  @Override
  public CompletionStage<FileStatus> truncate(String path, long length) {
    return client.ask(replyTo -> new GfsClient.Truncate(path, length, replyTo));
  }

  @Override
  public CompletionStage<FileStatus> concat(String target, List<String> sources) {
    return client.plain(new Concatenation(this, system).run(target, sources));
  }

  @Override
  public CompletionStage<Done> snapshot(String from, String to) {
    return change(from, (self, id) -> new GfsMessage.Snapshot(self, id, from, to));
  }

  @Override
  public CompletionStage<FileStatus> writeDraft(String path, byte[] bytes, WriteOptions options) {
    return writes.draft(path, bytes, options);
  }

  @Override
  public CompletionStage<FileStatus> writeString(String path, String text) {
    return Source.single(ByteString.fromString(text))
        .runWith(write(path, WriteOptions.replace()), system);
  }

  @Override
  public CompletionStage<String> readString(String path) {
    return reads.whole(read(path)).thenApply(ByteString::utf8String);
  }

  @Override
  public CompletionStage<Done> append(String path, ByteString record) {
    return client.call(path, replyTo -> new GfsClient.Append(path, record, replyTo));
  }

  @Override
  public CompletionStage<Retirement> retire(String node) {
    String what = "retiring " + node;
    return askMaster(what, (self, id) -> new OperatorMessage.Retire(self, id, node))
        .thenCompose(
            done ->
                askMaster(what, (self, id) -> new OperatorMessage.AskRetirement(self, id, node)))
        .thenApply(answer -> ((OperatorMessage.Retiring) answer).progress());
  }

  @Override
  public CompletionStage<Done> endRetirement(String node) {
    return change(
        "ending the retirement of " + node,
        (self, id) -> new OperatorMessage.EndRetirement(self, id, node));
  }

  @Override
  public Source<CheckedFiles, NotUsed> check(String path) {
    return Source.unfoldAsync(
        new OperatorMessage.Checked(0, null, true, "", null),
        last ->
            last.more()
                ? askMaster(
                        path,
                        (self, id) ->
                            new OperatorMessage.Check(self, id, path, last.after(), last.begun()))
                    .thenApply(answer -> (OperatorMessage.Checked) answer)
                    .thenApply(next -> Optional.of(Pair.create(next, next.step())))
                : CompletableFuture.completedFuture(Optional.empty()));
  }

  @Override
  public CompletionStage<List<ChunkServerUsage>> usage() {
    return client.plain(usageAfter(List.of()));
  }

  private CompletionStage<List<ChunkServerUsage>> usageAfter(List<ChunkServerUsage> known) {
    String after = known.isEmpty() ? "" : known.get(known.size() - 1).node();
    return askMaster(
            "the chunkservers", (self, id) -> new OperatorMessage.AskUsage(self, id, after))
        .thenApply(answer -> (OperatorMessage.Usage) answer)
        .thenCompose(
            page -> {
              List<ChunkServerUsage> all =
                  Stream.concat(known.stream(), page.servers().stream()).toList();
              return page.more() ? usageAfter(all) : CompletableFuture.completedFuture(all);
            });
  }

  @Override
  public CompletionStage<Balancing> balance(int percent) {
    return client.plain(
        askMaster("balancing", (self, id) -> new OperatorMessage.Balance(self, id, percent))
            .thenApply(answer -> ((OperatorMessage.Balanced) answer).progress()));
  }

  @Override
  public void close() {
    client.tell(GfsClient.Stop.INSTANCE);
  }
}
