package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.rights.ModeRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/** The operations that list a folder's entries or a file's chunks, a page at a time. */
final class ListOperations {

  private final Call call;
  private final Request request;
  private final Gfs gfs;

  ListOperations(Call call) {
    this.call = call;
    this.request = call.request();
    this.gfs = call.gfs();
  }

  private static FileStatus listed(Lookup at) {
    return at.existing(at.hasFolder() ? ModeRules.READ | ModeRules.ENTER : 0);
  }

  private static ObjectNode entry(FileStatus listed, FileStatus file) {
    return HdfsJson.status(file, Lookup.isFolder(listed) ? Lookup.name(file.path()) : "");
  }

  CompletionStage<HttpResponse> listStatus(Lookup at) {
    FileStatus listed = listed(at);
    Source<FileStatus, NotUsed> files =
        pages(
            "",
            after -> gfs.list(at.path(), after, Responses.PAGE),
            last -> Lookup.name(last.path()));
    ObjectNode frame = HdfsJson.object().put("FileStatus", Responses.ENTRIES);
    return Responses.list(
        "FileStatuses", frame, files.map(file -> entry(listed, file)), call.system());
  }

  /** The master does not count what is left, and clients only ask whether anything is. */
  CompletionStage<HttpResponse> listBatch(Lookup at) {
    FileStatus listed = listed(at);
    return gfs.list(at.path(), request.text("startafter").orElse(""), Responses.PAGE)
        .thenApply(
            files -> {
              boolean more = files.size() == Responses.PAGE;
              ObjectNode json = HdfsJson.object().put("remainingEntries", more ? 1 : 0);
              ArrayNode entries =
                  json.putObject("partialListing").putObject("FileStatuses").putArray("FileStatus");
              files.stream()
                  .limit(Responses.PAGE - 1L)
                  .forEach(file -> entries.add(entry(listed, file)));
              return Responses.json("DirectoryListing", json);
            });
  }

  CompletionStage<HttpResponse> blockLocations(Lookup at, Redirects nodes) {
    var blocks =
        chunks(at.file(ModeRules.READ))
            .map(chunk -> HdfsJson.blockLocation(chunk, nodes.holders(chunk)));
    ObjectNode frame = HdfsJson.object().put("BlockLocation", Responses.ENTRIES);
    return Responses.list("BlockLocations", frame, blocks, call.system());
  }

  CompletionStage<HttpResponse> locatedBlocks(Lookup at, Redirects nodes) {
    FileStatus file = at.file(ModeRules.READ);
    var blocks = chunks(file).map(chunk -> HdfsJson.locatedBlock(chunk, nodes.holders(chunk)));
    ObjectNode frame =
        HdfsJson.object()
            .put("fileLength", file.length())
            .put("isUnderConstruction", false)
            .put("isLastBlockComplete", true)
            .putNull("lastLocatedBlock")
            .put("locatedBlocks", Responses.ENTRIES);
    return Responses.list("LocatedBlocks", frame, blocks, call.system());
  }

  /** Those that hold a byte of the request's range. */
  private Source<FileChunk, NotUsed> chunks(FileStatus file) {
    long end = request.end(file.length());
    if (end <= request.offset()) {
      return Source.empty();
    }
    int first = (int) (request.offset() / file.chunkSize());
    int behind = (int) ((end - 1) / file.chunkSize()) + 1;
    return pages(
        first,
        from ->
            from < behind
                ? gfs.locations(file.path(), from, Math.min(Responses.PAGE, behind - from))
                : completedFuture(List.<FileChunk>of()),
        last -> last.index() + 1);
  }

  /** Asks for page after page, until one is not full. */
  private static <K, T> Source<T, NotUsed> pages(
      K first, Function<K, CompletionStage<List<T>>> page, Function<T, K> behind) {
    return Source.<Optional<K>, List<T>>unfoldAsync(
            Optional.of(first),
            key ->
                key.isEmpty()
                    ? completedFuture(Optional.empty())
                    : page.apply(key.get())
                        .thenApply(
                            got -> {
                              Optional<T> last = got.stream().skip(Responses.PAGE - 1L).findFirst();
                              return Optional.of(Pair.create(last.map(behind), got));
                            }))
        .mapConcat(got -> got);
  }
}
