package dev.troupe.app.gfs;

import dev.troupe.app.calls.Gateway;
import dev.troupe.app.calls.Gateway.Request;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.cluster.Once;
import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.rights.ConfinedGfs;
import dev.troupe.gfs.rights.FileIds;
import dev.troupe.gfs.webhdfs.WebHdfsSettings;
import dev.troupe.mapreduce.owner.OwnerRights;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.users.Login;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A node's side of {@link RemoteGfs}. The first argument of a change is a ticket, by which it takes
 * effect once, as at the {@link GfsSocket}.
 */
final class GfsGateway implements AutoCloseable {

  /** Entries of a folder, or chunks of a file, in one answer. */
  static final int PAGE = 1_000;

  private static final int RECENT_IDS = 1 << 17;
  private static final int RECORD_BYTES = 256 << 10;

  private final GfsNode node;
  private final Gateway gateway;
  private final Audit audit;
  private final UploadSessions uploads;
  private final Supplier<FileIds> ids = new Once<>(() -> FileIds.recent(RECENT_IDS));

  GfsGateway(NodeContext context, GfsNode node) {
    this.node = node;
    this.audit = Audit.get(context.system());
    this.gateway = new Gateway(context, GfsService.NAME);
    this.uploads = new UploadSessions(context.system());
    // With the small windows of a port, which bound an upload's memory.
    Supplier<Gfs> writer =
        new Once<>(
            () ->
                node.connect(
                    context.network(),
                    WebHdfsSettings.of(context.system().settings().config()).client()));
    addReads();
    addChanges();
    gateway.on(
        "begin-write",
        in ->
            uploads.begin(
                in.user(),
                confined(writer.get(), in).write(in.text(0), in.get(1, WriteOptions.class))));
    gateway.on(
        "begin-append",
        in -> uploads.begin(in.user(), confined(writer.get(), in).appendTo(in.text(0))));
    gateway.on("piece", in -> uploads.add(in.user(), in.number(0), in.bytes()));
    gateway.on("end", in -> uploads.end(in.user(), in.number(0)));
    gateway.on("abort", in -> uploads.abort(in.user(), in.number(0)));
    gateway.on("append", this::append);
  }

  private void addReads() {
    gateway.on("home", in -> CompletableFuture.completedFuture(home(in.user())));
    gateway.on("may-write", in -> files(in).checkWrite(in.text(0)));
    gateway.on("stat", in -> files(in).stat(in.text(0)));
    gateway.on("stat-by-id", this::file);
    gateway.on("list", in -> files(in).list(in.text(0), in.text(1), in.count(2, PAGE)));
    gateway.on("summary", in -> files(in).contentSummary(in.text(0)));
    gateway.on(
        "locations",
        in -> files(in).locations(in.text(0), in.count(1, Integer.MAX_VALUE), in.count(2, PAGE)));
    gateway.on("committed-length", in -> file(in).thenCompose(files(in)::committedLength));
    gateway.on("quotas", in -> files(in).quotas(in.text(0)));
    gateway.onRequest("quotas-below", in -> in.answer(files(in).quotasBelow(in.text(0))));
    gateway.on("usage", in -> files(in).usage());
    gateway.on("balance", in -> files(in).balance(in.count(0, 100)));
    gateway.onRequest(
        "read",
        in ->
            in.answer(
                files(in).readAt(in.await(file(in)), in.number(2), in.count(3, GfsLimits.PIECE))));
    gateway.onRequest("deleted", in -> in.answer(files(in).listDeleted(in.text(0))));
    gateway.onRequest("check", in -> in.answer(files(in).check(in.text(0))));
    gateway.onRequest("records", in -> in.answer(grouped(files(in).records(in.text(0)))));
    gateway.onRequest(
        "chunk-records",
        in ->
            in.answer(
                grouped(
                    files(in)
                        .records(
                            in.await(file(in)), in.count(2, Integer.MAX_VALUE), in.number(3)))));
  }

  private static Home home(Login user) {
    return Home.of(user.name(), user.rightsTo(GfsService.NAME), user.mayRead(GfsService.NAME));
  }

  private void addChanges() {
    onChange("mkdirs", (gfs, in) -> gfs.mkdirs(in.text(1)));
    onChange("make-staging-folder", (gfs, in) -> gfs.makeStagingFolder(in.text(1), in.text(2)));
    onChange(
        "set-quota",
        (gfs, in) ->
            GfsAudit.settingQuota(
                audit,
                in.origin(),
                in.text(1),
                gfs.setQuota(in.text(1), in.number(2), in.number(3))));
    onDeletion("delete", "delete", (gfs, in) -> gfs.delete(in.text(1), in.flag(2)));
    onDeletion(
        "delete-for-good", "deleteForGood", (gfs, in) -> gfs.deleteForGood(in.text(1), in.flag(2)));
    onChange("rename", (gfs, in) -> gfs.rename(in.text(1), in.text(2), in.flag(3)));
    onChange("undelete", (gfs, in) -> gfs.undelete(in.text(1), in.text(2)));
    onChange("undelete-one", (gfs, in) -> gfs.undelete(in.get(1, DeletedFile.class), in.text(2)));
    onDeletion("purge", "purge", (gfs, in) -> gfs.purge(in.text(1)));
    onChange("snapshot", (gfs, in) -> gfs.snapshot(in.text(1), in.text(2)));
    onChange(
        "merge",
        (gfs, in) -> {
          FolderMerge merge = in.get(1, FolderMerge.class);
          return GfsAudit.merging(audit, in.origin(), merge, gfs.merge(merge));
        });
    // It may have to unpack the file, which no shared name can; a repeat does no harm.
    gateway.on(
        "set-replication",
        in -> files(in).setReplication(in.text(1), in.count(2, Integer.MAX_VALUE)));
    gateway.onRequest("put", this::put);
  }

  private void onChange(String name, BiFunction<Gfs, Request, CompletionStage<?>> change) {
    gateway.onRequest(name, in -> change(in, gfs -> change.apply(gfs, in)));
  }

  private void onDeletion(
      String name, String method, BiFunction<Gfs, Request, CompletionStage<?>> change) {
    onChange(
        name,
        (gfs, in) ->
            new DeletionAudit(audit, in.origin(), files(in))
                .around(method, () -> in.text(1), () -> change.apply(gfs, in)));
  }

  private void change(Request in, Function<Gfs, CompletionStage<?>> change) throws IOException {
    if (node.masterNode().isEmpty()) {
      throw new Gateway.Busy("GFS has no master now");
    }
    try (Gfs once = node.connectNamedBy(new SharedName(in.number(0)))) {
      in.answer(change.apply(confined(once, in)));
    }
  }

  /** The draft stays on the node, because whoever could name one could name another user's. */
  private void put(Request in) throws IOException {
    String path = in.text(1);
    WriteOptions options = in.get(2, WriteOptions.class);
    FileStatus draft = in.await(files(in).writeDraft(path, in.bytes().toArray(), options));
    change(in, gfs -> gfs.publishDraft(draft, path, options.overwrite()));
  }

  /** The second argument has the records' lengths. */
  private CompletionStage<Done> append(Request in) {
    ByteString rest = in.bytes();
    List<ByteString> records = new ArrayList<>();
    int[] lengths = in.get(1, int[].class);
    if (lengths.length > RecordBatches.MAX_RECORDS) {
      throw new IllegalArgumentException("a call has too many records");
    }
    for (int length : lengths) {
      records.add(rest.take(length));
      rest = rest.drop(length);
    }
    return files(in).append(in.text(0), records);
  }

  private static Source<List<byte[]>, ?> grouped(Source<ByteString, ?> records) {
    return records
        .map(ByteString::toArray)
        .groupedWeighted(RECORD_BYTES, record -> record.length + 16L);
  }

  private CompletionStage<FileStatus> file(Request in) {
    return files(in).statById(in.text(0), in.number(1));
  }

  private ConfinedGfs files(Request in) {
    return confined(node.client(), in);
  }

  private ConfinedGfs confined(Gfs gfs, Request in) {
    return new ConfinedGfs(gfs, new OwnerRights(in.user(), Optional.empty()), ids.get());
  }

  Map<String, NodeService.Route> routes() {
    return gateway.routes();
  }

  @Override
  public void close() {
    gateway.close();
  }
}
