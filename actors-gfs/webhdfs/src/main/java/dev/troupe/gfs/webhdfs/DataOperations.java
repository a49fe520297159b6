package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.transfer.Transfers;
import dev.troupe.gfs.transfer.Transfers.Transfer;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import dev.troupe.net.http.Bodies;
import dev.troupe.net.users.Login;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The operations that move bytes. Most take two steps: the first checks the request and names a
 * node, and the second, marked by {@code data=true}, carries the bytes there.
 */
final class DataOperations {

  private final Call call;
  private final Request request;
  private final Gfs gfs;
  private final Redirects redirects;
  private final Transfers transfers;

  DataOperations(Call call, Redirects redirects, Transfers transfers) {
    this.call = call;
    this.request = call.request();
    this.gfs = call.gfs();
    this.redirects = redirects;
    this.transfers = transfers;
  }

  private boolean isFirstStep() {
    return !request.flag(Redirects.SECOND_STEP, false);
  }

  CompletionStage<HttpResponse> open(Lookup at) {
    FileStatus file = at.plainFile(ModeRules.READ);
    long offset = request.offset();
    long length = request.end(file.length()) - offset;
    if (offset > file.length()) {
      throw Kind.BEHIND_THE_END.because(
          "offset " + offset + " is behind the end of " + at.path() + ", " + file.length());
    } else if (isFirstStep()) {
      return toHolder(file, offset);
    } else if (length == 0) {
      return completedFuture(Responses.empty());
    }
    Transfer transfer = transfers.begin();
    Source<ByteString, ?> bytes = transfer.read(gfs, file, offset, offset + length);
    return Bodies.streamed(
        ContentTypes.APPLICATION_OCTET_STREAM, length, bytes, transfer::end, call.system());
  }

  private CompletionStage<FileStatus> write(
      HttpEntity body, Sink<ByteString, CompletionStage<FileStatus>> file) {
    return transfers.write(Bodies.whole(body, Kind.BAD_ARGUMENT::because), file);
  }

  CompletionStage<HttpResponse> checksum(Lookup at) {
    FileStatus file = at.plainFile(ModeRules.READ);
    if (isFirstStep()) {
      return toHolder(file, 0);
    }
    var sum = Sink.fold(new FileChecksum(file.chunkSize()), FileChecksum::add);
    return transfers
        .run(transfer -> transfer.read(gfs, file, 0, file.length()).runWith(sum, call.system()))
        .thenApply(all -> Responses.json("FileChecksum", all.json()));
  }

  private CompletionStage<HttpResponse> toHolder(FileStatus file, long offset) {
    return gfs.locations(file.path(), (int) (offset / file.chunkSize()), 1)
        .thenApply(
            chunks ->
                redirects.to(
                    request, node -> chunks.stream().anyMatch(it -> it.nodes().contains(node))));
  }

  CompletionStage<HttpResponse> create(Lookup at, HttpEntity body) {
    List<String> flags =
        request.options(
            "createflag", "CREATE", "OVERWRITE", "SYNC_BLOCK", "LAZY_PERSIST", "NO_LOCAL_WRITE");
    WriteOptions options =
        new WriteOptions(
            request.flag("overwrite", false) || flags.contains("OVERWRITE"),
            request.replication().orElse(0),
            request
                .number("blocksize", GfsSettings.LEAST_CHUNK, GfsSettings.MOST_CHUNK)
                .orElse(0L));
    Call making = call.making(NameOperations.FILE_PERMISSION);
    if (at.hasFolder() || (at.found().isPresent() && !options.overwrite())) {
      throw Kind.EXISTS.because(
          at.path() + " already exists" + (at.hasFolder() ? " as a folder" : ""));
    }
    at.mayChangeName();
    if (at.found().isPresent()) {
      at.file(ModeRules.WRITE);
    } else if (!request.flag("createparent", true) && !at.hasParent()) {
      throw Kind.NOT_FOUND.because("Parent directory doesn't exist: " + at.path());
    }
    if (isFirstStep()) {
      return completedFuture(redirects.to(request, node -> true));
    }
    return write(body, making.gfs().write(at.path(), options))
        .thenCompose(
            file ->
                file.attributes().equals(FileAttributes.NONE)
                    ? making.label(at.path()).thenApply(done -> file)
                    : completedFuture(file))
        .thenApply(done -> Responses.empty().withStatus(201).addHeader(redirects.created(request)));
  }

  /** The redirect names the file by its number, so the bytes follow a file that is renamed. */
  CompletionStage<HttpResponse> append(Lookup at, HttpEntity body) {
    Optional<Long> id = request.number("fileid", 1, Long.MAX_VALUE).filter(any -> !isFirstStep());
    boolean moved = id.isPresent() && !id.equals(at.found().map(FileStatus::fileId));
    if (moved
        && !call.caller().user().stream()
            .allMatch(Login::isAdmin)) { // the number may be that of any file
      throw Kind.DENIED.because("Permission denied: the file is no longer at " + at.path());
    } else if (!moved && at.hasFolder()) {
      throw Kind.EXISTS.because(at.path() + " already exists as a folder");
    }
    FileStatus file =
        moved
            ? new FileStatus(at.path(), id.orElseThrow(), FileKind.PLAIN, 0, 0, 0, 0, 0)
            : at.plainFile(ModeRules.WRITE);
    return isFirstStep()
        ? completedFuture(redirects.to(request.with("fileid", file.fileId()), node -> true))
        : write(body, gfs.appendTo(file)).thenApply(done -> Responses.empty());
  }

  /** The file is ready at once, so the answer is always true. */
  CompletionStage<Boolean> truncate(Lookup at) {
    FileStatus file = at.plainFile(ModeRules.WRITE);
    long length =
        request
            .number("newlength", 0, file.length())
            .orElseThrow(() -> RemoteException.badParameter("newlength", "it is missing"));
    return gfs.truncate(at.path(), length).thenApply(done -> true);
  }

  CompletionStage<FileStatus> concat(Lookup at) {
    at.plainFile(ModeRules.WRITE);
    List<String> sources =
        Stream.of(request.required("sources").split(",", -1)).map(Request::checked).toList();
    CompletionStage<?> checked = completedFuture(Done.done());
    for (String source : sources) {
      checked =
          checked
              .thenCompose(before -> call.lookup(source))
              .thenAccept(
                  found -> {
                    found.plainFile(ModeRules.READ);
                    found.mayChangeName();
                  });
    }
    return checked.thenCompose(all -> transfers.copy(() -> gfs.concat(at.path(), sources)));
  }
}
