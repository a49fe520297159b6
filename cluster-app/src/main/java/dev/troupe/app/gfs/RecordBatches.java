package dev.troupe.app.gfs;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;

/** Sends the records that wait together, one call at a time, so they keep their order. */
final class RecordBatches {

  static final int MAX_RECORDS = 1_000;

  private record Waiting(String path, ByteString record, CompletableFuture<Done> appended) {}

  private final UploadCalls node;

  /** Its callers bound it, by the number of appends that they have under way. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  private boolean sending;

  /** Takes calls that are not repeated. */
  RecordBatches(UploadCalls node) {
    this.node = node;
  }

  synchronized CompletionStage<Done> append(String path, ByteString record) {
    CompletableFuture<Done> appended = new CompletableFuture<>();
    waiting.add(new Waiting(path, record, appended));
    if (!sending) {
      sendNext();
    }
    return appended;
  }

  /** Another node would append the records under new ids, so readers would get them twice. */
  private synchronized void sendNext() {
    sending = !waiting.isEmpty();
    if (!sending) {
      return;
    }
    String path = waiting.element().path();
    List<Waiting> batch = new ArrayList<>();
    ByteString bytes = ByteString.emptyByteString();
    while (!waiting.isEmpty()
        && waiting.element().path().equals(path)
        && batch.size() < MAX_RECORDS
        && bytes.size() < GfsLimits.PIECE) {
      bytes = bytes.concat(waiting.element().record());
      batch.add(waiting.remove());
    }
    List<Integer> lengths = batch.stream().map(one -> one.record().size()).toList();
    node.append(path, lengths, bytes)
        .exceptionallyCompose(
            failure ->
                RemoteGfs.explained(
                    failure, Refusal.FAILED, path, "the last records may have been appended"))
        .whenComplete((reply, failure) -> finish(batch, failure));
  }

  /** After a failure the records behind it fail too, or the file would have a gap. */
  private synchronized void finish(List<Waiting> batch, Throwable failure) {
    if (failure == null) {
      batch.forEach(one -> one.appended().complete(Done.done()));
    } else {
      Stream.concat(batch.stream(), List.copyOf(waiting).stream())
          .forEach(one -> one.appended().completeExceptionally(failure));
      waiting.clear();
    }
    sendNext();
  }
}
