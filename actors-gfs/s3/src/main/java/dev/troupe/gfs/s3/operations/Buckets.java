package dev.troupe.gfs.s3.operations;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.Unsupported;
import dev.troupe.gfs.s3.wire.XmlElement;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The operations on buckets, which are the folders at the top of GFS. */
public final class Buckets {
  private static final int MAX_LISTED = 10_000;

  private final Call call;
  private final S3Request request;

  public Buckets(Call call) {
    this.call = call;
    this.request = call.request();
  }

  public CompletionStage<HttpResponse> list() {
    int max = request.number("max-buckets", 1, MAX_LISTED).orElse(MAX_LISTED);
    Source<FileStatus, ?> listed =
        call.storage()
            .onBehalfOf(Requester.NONE)
            .folders("/", request.text("continuation-token"))
            .filter(this::isListed);
    return call.storage().run(listed.take(max + 1L), Sink.seq()).thenApply(all -> page(all, max));
  }

  private boolean isListed(FileStatus folder) {
    String name = Storage.nameOf(folder);
    return ObjectName.isBucket(name)
        && name.startsWith(request.text("prefix"))
        && call.caller().maySee(folder.path());
  }

  private HttpResponse page(List<FileStatus> found, int max) {
    XmlWriter xml =
        Metadata.addOwner(new XmlWriter("ListAllMyBucketsResult"), "Owner").open("Buckets");
    for (FileStatus folder : found.subList(0, Math.min(max, found.size()))) {
      xml.open("Bucket")
          .add("Name", Storage.nameOf(folder))
          .add("CreationDate", Times.inXml(folder.modifiedMillis()))
          .end();
    }
    xml.end().addUnlessEmpty("Prefix", request.text("prefix"));
    if (found.size() > max) {
      xml.add("ContinuationToken", Storage.nameOf(found.get(max - 1)));
    }
    return xml.response();
  }

  /**
   * A bucket that exists is fine, as in us-east-1. rclone makes its bucket before it uploads, also
   * for a user who may write only to a folder in it.
   */
  public CompletionStage<HttpResponse> create() {
    return call.withBody(
            body -> {
              checkConfiguration(body);
              return call.bucket();
            })
        .exceptionallyCompose(S3Failure.recover(this::createNew, S3Error.NO_SUCH_BUCKET))
        .thenApply(bucket -> Responses.with(Map.of("Location", call.name().folder())));
  }

  private static void checkConfiguration(ByteString body) {
    if (body.nonEmpty()) {
      for (XmlElement item : XmlElement.parse(body, "CreateBucketConfiguration").children()) {
        if (!item.name().equals("LocationConstraint") && !item.children().isEmpty()) {
          throw Unsupported.feature("a bucket's " + item.name());
        }
      }
    }
  }

  private CompletionStage<StoredObject> createNew() {
    if (!call.caller().mayWriteWithin(call.name().folder())) {
      throw call.caller().denied();
    } else if (!call.name().suitsNewBucket()) {
      throw S3Error.INVALID_BUCKET_NAME.because(
          "a new bucket is named like a host, with 3 to 63 of a-z, 0-9, '.' and '-'");
    }
    return call.objects()
        .createBucket(call.name().folder(), ObjectMetadata.NONE)
        .exceptionallyCompose(S3Failure.recover(call::bucket, S3Error.BUCKET_ALREADY_EXISTS));
  }

  public CompletionStage<HttpResponse> head() {
    return call.bucket()
        .thenApply(bucket -> Responses.with(Map.of("x-amz-bucket-region", "us-east-1")));
  }

  /** An empty element stands for a setting's default: us-east-1, or no versioning. */
  public CompletionStage<HttpResponse> defaultOf(String setting) {
    return call.bucket().thenApply(bucket -> new XmlWriter(setting).response());
  }

  public CompletionStage<Done> delete() {
    String folder = call.name().folder();
    return call.caller().deletingFolder(folder, call.objects().deleteBucket(folder));
  }
}
