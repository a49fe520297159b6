package dev.troupe.gfs.s3.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectPage;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.Unsupported;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The three forms of a bucket's listing. */
public final class Listings {
  private final Call call;
  private final S3Request request;
  private final UnaryOperator<String> encoding;
  private final int max;

  public Listings(Call call) {
    this.call = call;
    this.request = call.request();
    this.encoding = request.keyEncoding();
    this.max = request.pageSize("max-keys");
  }

  public CompletionStage<HttpResponse> byMarker() {
    return page(request.text("marker")).thenApply(this::withMarker);
  }

  private HttpResponse withMarker(ObjectPage page) {
    XmlWriter xml = begin("ListBucketResult", page).add("Marker", echo("marker"));
    if (!request.text("delimiter").isEmpty()) {
      page.next().ifPresent(next -> xml.add("NextMarker", encoding.apply(next)));
    }
    page.objects().forEach(object -> entry(xml.open("Contents"), object, true).end());
    return end(xml, page);
  }

  public CompletionStage<HttpResponse> byToken() {
    if (!request.text("list-type").equals("2")) {
      throw S3Error.INVALID_ARGUMENT.because("the only list-type is 2");
    }
    String token = request.text("continuation-token");
    return page(token.isEmpty() ? request.text("start-after") : keyOf(token))
        .thenApply(this::withToken);
  }

  private HttpResponse withToken(ObjectPage page) {
    XmlWriter xml =
        begin("ListBucketResult", page)
            .add("KeyCount", page.objects().size() + page.prefixes().size())
            .addUnlessEmpty("StartAfter", echo("start-after"));
    request.parameter("continuation-token").ifPresent(it -> xml.add("ContinuationToken", it));
    page.next().ifPresent(next -> xml.add("NextContinuationToken", tokenOf(next)));
    boolean owners = Boolean.parseBoolean(request.text("fetch-owner"));
    page.objects().forEach(object -> entry(xml.open("Contents"), object, owners).end());
    return end(xml, page);
  }

  private static String tokenOf(String key) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
  }

  private static String keyOf(String token) {
    try {
      return UTF_8
          .newDecoder()
          .decode(Base64.getUrlDecoder().decode(UTF_8.encode(token)))
          .toString();
    } catch (IllegalArgumentException | CharacterCodingException e) {
      throw S3Error.INVALID_ARGUMENT.because("the continuation token is not from a listing");
    }
  }

  /** Tools that empty a bucket list it this way, even without versioning. */
  public CompletionStage<HttpResponse> versions() {
    Unsupported.refuseVersion(request.text("version-id-marker"));
    return page(request.text("key-marker")).thenApply(this::withVersions);
  }

  private HttpResponse withVersions(ObjectPage page) {
    XmlWriter xml =
        begin("ListVersionsResult", page)
            .add("KeyMarker", echo("key-marker"))
            .add("VersionIdMarker", request.text("version-id-marker"));
    page.next()
        .ifPresent(
            it -> xml.add("NextKeyMarker", encoding.apply(it)).add("NextVersionIdMarker", "null"));
    for (StoredObject object : page.objects()) {
      entry(xml.open("Version"), object, true).add("VersionId", "null").add("IsLatest", true).end();
    }
    return end(xml, page);
  }

  private CompletionStage<ObjectPage> page(String after) {
    String prefix = request.text("prefix");
    String delimiter = request.text("delimiter");
    return call.objects()
        .list(new ListQuery(call.name().folder(), prefix, delimiter, after, max, false));
  }

  private String echo(String parameter) {
    return encoding.apply(request.text(parameter));
  }

  private XmlWriter begin(String root, ObjectPage page) {
    return new XmlWriter(root)
        .add("Name", call.name().bucket())
        .add("Prefix", echo("prefix"))
        .addUnlessEmpty("Delimiter", echo("delimiter"))
        .addUnlessEmpty("EncodingType", request.text("encoding-type"))
        .add("MaxKeys", max)
        .add("IsTruncated", page.next().isPresent());
  }

  private XmlWriter entry(XmlWriter xml, StoredObject object, boolean withOwner) {
    xml.add("Key", encoding.apply(object.key()))
        .add("LastModified", Times.inXml(object.file().modifiedMillis()))
        .add("ETag", Metadata.quotedEtag(object))
        .add("Size", object.file().length())
        .add("StorageClass", "STANDARD");
    return withOwner ? Metadata.addOwner(xml, "Owner") : xml;
  }

  private HttpResponse end(XmlWriter xml, ObjectPage page) {
    page.prefixes()
        .forEach(it -> xml.open("CommonPrefixes").add("Prefix", encoding.apply(it)).end());
    return xml.response();
  }
}
