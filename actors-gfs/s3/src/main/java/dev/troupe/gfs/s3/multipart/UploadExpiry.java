package dev.troupe.gfs.s3.multipart;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Requester;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Aborts the uploads that have long had no new part. Every port does so; they need no leader. */
public final class UploadExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(UploadExpiry.class);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  private final Storage storage;
  private final Duration expiry;

  public UploadExpiry(Storage storage, Duration expiry) {
    this.storage = storage;
    this.expiry = expiry;
  }

  public Cancellable start() {
    Duration pause = Collections.min(List.of(expiry, LONGEST_PAUSE));
    return Source.tick(pause, pause, expiry)
        .mapAsync(1, age -> abortIdleSince(System.currentTimeMillis() - age.toMillis()))
        .to(Sink.ignore())
        .run(storage.system());
  }

  /** Never fails, so that the next round follows. */
  public CompletionStage<Done> abortIdleSince(long millis) {
    Source<Done, ?> buckets =
        storage.folders(Upload.ROOT, "").mapAsync(1, it -> sweep(Storage.nameOf(it), millis));
    return storage
        .run(buckets, Sink.ignore())
        .exceptionally(
            failure -> {
              LOG.info(
                  "the search for abandoned S3 uploads will be repeated: {}", failure.getMessage());
              return Done.done();
            });
  }

  private CompletionStage<Done> sweep(String bucket, long since) {
    Source<Done, ?> aborted =
        Upload.all(storage, bucket, Requester.NONE)
            .takeWhile(upload -> upload.startedMillis() < since)
            .mapAsync(1, upload -> abortIfIdle(upload, since));
    return storage
        .run(aborted, Sink.ignore())
        .thenCompose(done -> storage.objects().deleteBucket(Upload.folderOf(bucket)))
        .exceptionally(
            S3Failure.recover(Done::done, S3Error.BUCKET_NOT_EMPTY, S3Error.NO_SUCH_BUCKET));
  }

  private CompletionStage<Done> abortIfIdle(Upload upload, long since) {
    return upload
        .allParts(storage)
        .thenCompose(
            parts -> {
              if (parts.stream().anyMatch(part -> part.file().modifiedMillis() >= since)) {
                return completedFuture(Done.done());
              }
              LOG.info("the S3 upload to {} has expired", upload.name().path());
              return upload.abort(storage);
            })
        .exceptionally(S3Failure.recover(Done::done, S3Error.NO_SUCH_UPLOAD));
  }
}
