package dev.troupe.app.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.app.preview.ReaderProtocol.Order;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.storage.GfsTree;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** What the page shows of the content of files, and their downloads. Nothing here blocks. */
public final class FileContents implements AutoCloseable {
  private static final int TEXT_BYTES = 32 << 10;
  private static final int MAX_PARTS = 100;
  private static final Duration TABLE_LIMIT = Duration.ofSeconds(30);

  /** Each stream reads a few MiB ahead, into the node's heap. */
  private static final int MAX_STREAMS = 4;

  private static final Duration STALL_LIMIT = Duration.ofSeconds(60);
  private static final String BUSY = MAX_STREAMS + " downloads run already; try again soon";

  private final ActorSystem<?> system;
  private final TableReaders tables = new TableReaders(TABLE_LIMIT);
  private final Semaphore streams = new Semaphore(MAX_STREAMS);

  /** For one node. */
  public FileContents(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * An object with a {@code table}, a {@code text}, the {@code trouble} with a table, or nothing.
   *
   * @param gfs has the user's rights
   * @param version of a table of Delta Lake; empty for the current one
   */
  public CompletionStage<ObjectNode> head(Gfs gfs, FileStatus file, String version) {
    if (!version.matches("[0-9]{0,18}")) {
      throw new IllegalArgumentException("a version is a number");
    }
    return file.kind() == FileKind.FOLDER ? ofFolder(gfs, file, version) : ofFile(gfs, file);
  }

  private CompletionStage<ObjectNode> ofFolder(Gfs gfs, FileStatus folder, String version) {
    Order order = new Order(folder.path(), true, version);
    return new GfsTree(gfs)
        .stat(folder.path().replaceFirst("/?$", "/_delta_log"))
        .thenCompose(
            log ->
                log.filter(FileTree.Entry::isFolder).isPresent()
                    ? withTable(nothing(), gfs, order)
                    : ofEntries(gfs, order));
  }

  private CompletionStage<ObjectNode> ofEntries(Gfs gfs, Order order) {
    return gfs.list(order.path(), "", ReaderProtocol.PAGE)
        .thenCompose(
            entries ->
                PreviewRules.isTable(entries)
                    ? withTable(nothing(), gfs, order)
                    : ofParts(gfs, order, entries));
  }

  /** A job's output of text is one text, however many parts it has. */
  private CompletionStage<ObjectNode> ofParts(Gfs gfs, Order order, List<FileStatus> entries) {
    List<FileStatus> parts = PreviewRules.parts(entries);
    if (parts.isEmpty()) {
      return completedStage(nothing());
    }
    boolean unread = parts.size() > MAX_PARTS || entries.size() == ReaderProtocol.PAGE;
    return firstBytes(Source.from(parts).take(MAX_PARTS).mapAsync(2, part -> firstBytes(gfs, part)))
        .thenCompose(
            first ->
                BinaryFormat.nameOf(first.toArray()).isPresent()
                    ? withTable(nothing(), gfs, order)
                    : completedStage(withText(nothing(), first, unread)));
  }

  private static ObjectNode withText(ObjectNode json, ByteString first, boolean unread) {
    byte[] bytes = first.take(TEXT_BYTES).toArray();
    boolean more = unread || first.size() > TEXT_BYTES;
    PreviewRules.text(bytes, !more)
        .ifPresent(text -> json.put("text", text).put("bytes", bytes.length).put("more", more));
    return json;
  }

  /** A file of CSV or JSON has its text too, which the page shows if it is no table after all. */
  private CompletionStage<ObjectNode> ofFile(Gfs gfs, FileStatus file) {
    return firstBytes(gfs, file)
        .thenCompose(
            first -> {
              boolean binaryTable = BinaryFormat.nameOf(first.toArray()).isPresent();
              ObjectNode json = binaryTable ? nothing() : withText(nothing(), first, false);
              boolean isTable = binaryTable || PreviewRules.isNameOfTable(file.path());
              return isTable && file.kind() == FileKind.PLAIN && file.length() > 0
                  ? withTable(json, gfs, new Order(file.path(), false, ""))
                  : completedStage(json);
            });
  }

  private CompletionStage<ByteString> firstBytes(Gfs gfs, FileStatus file) {
    if (file.kind() == FileKind.PLAIN && file.length() == 0) {
      return completedStage(ByteString.emptyByteString());
    } else if (file.kind() == FileKind.PLAIN) {
      return gfs.readAt(file, 0, (int) Math.min(file.length(), TEXT_BYTES + 1));
    }
    return firstBytes(counted(gfs.records(file.path())));
  }

  private CompletionStage<ByteString> firstBytes(Source<ByteString, ?> pieces) {
    return pieces
        .scan(ByteString.emptyByteString(), ByteString::concat)
        .takeWhile(all -> all.size() <= TEXT_BYTES, true)
        .runWith(Sink.last(), system);
  }

  private CompletionStage<ObjectNode> withTable(ObjectNode json, Gfs gfs, Order order) {
    return tables
        .read(gfs, order)
        .thenApply(
            outcome ->
                outcome.shown()
                    ? json.putRawValue("table", new RawValue(outcome.text()))
                    : json.put("trouble", outcome.text()));
  }

  private static ObjectNode nothing() {
    return JsonNodeFactory.instance.objectNode();
  }

  /**
   * The whole file, in a form that a browser saves and never shows.
   *
   * @param permitted is asked again for each piece
   */
  public HttpResponse download(Gfs gfs, FileStatus file, BooleanSupplier permitted) {
    if (file.kind() == FileKind.FOLDER) {
      throw new IllegalArgumentException(file.path() + " is a folder; troupe gfs get -r copies it");
    } else if (streams.availablePermits() == 0) {
      throw new IllegalStateException(BUSY);
    }
    String name =
        URLEncoder.encode(PreviewRules.name(file.path()), UTF_8)
            .replace("+", "%20")
            .replace("*", "%2A");
    return HttpResponse.create()
        .addHeader(RawHeader.create("Content-Disposition", "attachment; filename*=UTF-8''" + name))
        .addHeader(RawHeader.create("Content-Security-Policy", "sandbox"))
        .withEntity(entity(gfs, file, permitted));
  }

  private ResponseEntity entity(Gfs gfs, FileStatus file, BooleanSupplier permitted) {
    ContentType type = ContentTypes.APPLICATION_OCTET_STREAM;
    boolean plain = file.kind() == FileKind.PLAIN;
    if (plain && file.length() == 0) {
      return HttpEntities.create(type, ByteString.emptyByteString());
    }
    Source<ByteString, ?> bytes =
        counted(plain ? pieces(gfs, file) : gfs.records(file.path()))
            .map(
                piece -> {
                  if (!permitted.getAsBoolean()) {
                    throw new IllegalStateException(
                        "the user has lost the right to " + file.path());
                  }
                  return piece;
                });
    return plain
        ? HttpEntities.create(type, file.length(), bytes)
        : HttpEntities.createChunked(type, bytes);
  }

  /** {@link Gfs#read} would hold four times as much. */
  private static Source<ByteString, ?> pieces(Gfs gfs, FileStatus file) {
    int piece = ReaderProtocol.PIECE;
    return Source.fromJavaStream(
            () -> LongStream.iterate(0, at -> at < file.length(), at -> at + piece).boxed())
        .mapAsync(2, at -> gfs.readAt(file, at, (int) Math.min(piece, file.length() - at)));
  }

  /** Takes its permit only when it runs, because the body of a response may never be asked for. */
  private Source<ByteString, ?> counted(Source<ByteString, ?> bytes) {
    return Source.<ByteString, Object>lazySource(
        () ->
            streams.tryAcquire()
                ? bytes
                    .backpressureTimeout(STALL_LIMIT)
                    .watchTermination(
                        (value, end) -> end.whenComplete((done, failure) -> streams.release()))
                : Source.<ByteString>failed(new IllegalStateException(BUSY))
                    .mapMaterializedValue(value -> value));
  }

  @Override
  public void close() {
    tables.close();
  }
}
