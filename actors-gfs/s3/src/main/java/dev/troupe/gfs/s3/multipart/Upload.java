package dev.troupe.gfs.s3.multipart;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.Requester;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectPage;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.operations.Call;
import dev.troupe.gfs.s3.operations.Metadata;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Source;

/**
 * An unfinished upload: the folder {@code /.s3-uploads/BUCKET/ID}, with a file for each part. The
 * folder's metadata hold all the rest, so any node can continue it.
 *
 * @param id begins with the time of its start, so ids sort by age
 * @param headers for the object
 * @param checksumType empty without an algorithm
 */
record Upload(
    ObjectName name,
    String id,
    Map<String, String> headers,
    Optional<Algorithm> algorithm,
    String checksumType) {

  /** No bucket's name begins with a dot, so no request reaches it. */
  static final String ROOT = UserRights.UPLOADS_FOLDER;

  private static final String KEY = "key";
  private static final int TIME_DIGITS = 12;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{28}");
  private static final SecureRandom RANDOM = new SecureRandom();

  static Upload startedBy(S3Request request) {
    Optional<Algorithm> algorithm = request.header(Checksum.ALGORITHM).map(Algorithm::named);
    String id =
        HexFormat.of().toHexDigits(System.currentTimeMillis(), TIME_DIGITS)
            + HexFormat.of().toHexDigits(RANDOM.nextLong());
    String type = CompletionRules.checksumType(algorithm, request.header(Checksum.TYPE));
    return new Upload(request.name(), id, Metadata.headersOf(request), algorithm, type);
  }

  /** The one that a request names. Its key must be the request's, for which rights were checked. */
  static CompletionStage<Upload> of(Call call) {
    return find(call.storage(), call.name().bucket(), call.request().text("uploadId"))
        .thenApply(
            found -> found.filter(it -> it.name.equals(call.name())).orElseThrow(Upload::missing));
  }

  /** All of a bucket that the user may continue, the oldest first. */
  static Source<Upload, ?> all(Storage storage, String bucket, Requester by) {
    return storage
        .folders(folderOf(bucket), "")
        .filter(folder -> new ModeRules(by).allows(folder, ModeRules.READ))
        .mapAsync(8, folder -> find(storage, bucket, Storage.nameOf(folder)))
        .mapConcat(found -> found.stream().toList());
  }

  private static CompletionStage<Optional<Upload>> find(Storage storage, String bucket, String id) {
    if (!ID.matcher(id).matches()) {
      return completedFuture(Optional.empty());
    }
    return storage
        .objects()
        .head(new ObjectKey(folderOf(bucket) + "/" + id, ""))
        .thenApply(folder -> Optional.of(read(bucket, id, folder.metadata())))
        .exceptionally(S3Failure.recover(Optional::empty, S3Error.NO_SUCH_BUCKET));
  }

  private static Upload read(String bucket, String id, ObjectMetadata stored) {
    Map<String, String> own = stored.ofBytes();
    return new Upload(
        new ObjectName(bucket, own.getOrDefault(KEY, "")),
        id,
        stored.headers(),
        Optional.ofNullable(own.get(Checksum.ALGORITHM)).map(Algorithm::named),
        own.getOrDefault(Checksum.TYPE, ""));
  }

  ObjectMetadata stored() {
    Map<String, String> own = new TreeMap<>(checksumHeaders());
    own.put(KEY, name.key());
    return new ObjectMetadata("", own, headers);
  }

  Map<String, String> checksumHeaders() {
    return algorithm
        .map(it -> Map.of(Checksum.ALGORITHM, it.name(), Checksum.TYPE, checksumType))
        .orElse(Map.of());
  }

  static String folderOf(String bucket) {
    return ROOT + "/" + bucket;
  }

  String folder() {
    return folderOf(name.bucket()) + "/" + id;
  }

  long startedMillis() {
    return HexFormat.fromHexDigitsToLong(id, 0, TIME_DIGITS);
  }

  ObjectKey part(int number) {
    return new ObjectKey(folder(), String.format(Locale.ROOT, "%05d", number));
  }

  static int numberOf(StoredObject part) {
    return Integer.parseInt(part.key());
  }

  CompletionStage<ObjectPage> parts(Storage storage, int after, int max) {
    String last = part(Math.min(after, S3Request.MAX_PARTS)).key();
    return storage
        .objects()
        .list(new ListQuery(folder(), "", "", last, max, true))
        .exceptionally(missing().insteadOf(S3Error.NO_SUCH_BUCKET));
  }

  CompletionStage<List<StoredObject>> allParts(Storage storage) {
    return parts(storage, 0, S3Request.MAX_PARTS).thenApply(ObjectPage::objects);
  }

  CompletionStage<Done> abort(Storage storage) {
    return storage
        .gfs()
        .deleteForGood(folder(), true)
        .exceptionally(missing().insteadOf(S3Error.NO_SUCH_KEY));
  }

  /** Adds what both listings tell of it. */
  XmlWriter describe(XmlWriter xml, UnaryOperator<String> encoding) {
    xml.add("Key", encoding.apply(name.key())).add("UploadId", id).add("StorageClass", "STANDARD");
    algorithm.ifPresent(it -> xml.add("ChecksumAlgorithm", it).add("ChecksumType", checksumType));
    return Metadata.addOwner(Metadata.addOwner(xml, "Initiator"), "Owner");
  }

  static S3Failure missing() {
    return S3Error.NO_SUCH_UPLOAD.because(
        "the key has no such upload; it may have been completed or aborted, or have expired");
  }
}
