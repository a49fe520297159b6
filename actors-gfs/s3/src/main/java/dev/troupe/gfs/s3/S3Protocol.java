package dev.troupe.gfs.s3;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.s3.auth.Authentication;
import dev.troupe.gfs.s3.auth.Caller;
import dev.troupe.gfs.s3.multipart.Completion;
import dev.troupe.gfs.s3.multipart.UploadListing;
import dev.troupe.gfs.s3.multipart.Uploads;
import dev.troupe.gfs.s3.operations.Buckets;
import dev.troupe.gfs.s3.operations.Call;
import dev.troupe.gfs.s3.operations.Deletions;
import dev.troupe.gfs.s3.operations.Listings;
import dev.troupe.gfs.s3.operations.Reads;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.operations.Writes;
import dev.troupe.gfs.s3.wire.MalformedRequests;
import dev.troupe.gfs.s3.wire.Operation;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Unsupported;
import dev.troupe.net.http.HttpConnection;
import dev.troupe.net.http.HttpProtocol;
import dev.troupe.net.users.Users;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Admits the requests of all connections, and hands each to its operation. */
final class S3Protocol implements HttpProtocol {

  /** All users' objects share one origin, so a stored page must run no scripts in it. */
  private static final List<HttpHeader> FOR_BROWSERS =
      List.of(
          RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create("Content-Security-Policy", "sandbox"));

  private final Storage storage;
  private final HostNames hostNames;
  private final Users users;
  private final Authentication authentication;

  S3Protocol(Storage storage, HostNames hostNames) {
    this.storage = storage;
    this.hostNames = hostNames;
    this.users = Users.get(storage.system());
    this.authentication = new Authentication(storage.system());
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest http, HttpConnection connection) {
    return completedFuture(http)
        .thenAccept(hostNames::requireOwn)
        .thenApply(own -> S3Request.of(http))
        .thenCompose(request -> admit(request, http.entity(), connection))
        .thenCompose(S3Protocol::serve)
        .exceptionally(failure -> S3Failure.of(failure).response())
        .thenApply(response -> response.addHeaders(FOR_BROWSERS));
  }

  private CompletionStage<Call> admit(
      S3Request request, HttpEntity body, HttpConnection connection) {
    Unsupported.refuseBrowserFeatures(request);
    return authentication
        .identify(request, connection.client())
        .thenCompose(
            caller -> {
              Operation operation = Operation.of(request);
              if (!caller.may(operation, request)) {
                throw caller.denied();
              }
              return connection
                  .admit(
                      caller.login(),
                      () -> caller.may(operation, request),
                      S3Error.SLOW_DOWN::because)
                  .thenApply(
                      admitted -> new Call(operation, request, body, caller, storageOf(caller)));
            });
  }

  private Storage storageOf(Caller caller) {
    return caller.requester().checked() ? storage.onBehalfOf(caller.requester()) : storage;
  }

  private static CompletionStage<HttpResponse> serve(Call call) {
    return switch (call.operation()) {
      case LIST_BUCKETS -> new Buckets(call).list();
      case CREATE_BUCKET -> new Buckets(call).create();
      case HEAD_BUCKET -> new Buckets(call).head();
      case DELETE_BUCKET ->
          new Buckets(call).delete().thenCompose(done -> new Uploads(call).abortAll());
      case GET_LOCATION -> new Buckets(call).defaultOf("LocationConstraint");
      case GET_VERSIONING -> new Buckets(call).defaultOf("VersioningConfiguration");
      case LIST_OBJECTS -> new Listings(call).byMarker();
      case LIST_OBJECTS_V2 -> new Listings(call).byToken();
      case LIST_VERSIONS -> new Listings(call).versions();
      case GET_OBJECT, HEAD_OBJECT -> new Reads(call).get();
      case GET_TAGS -> new Reads(call).tags();
      case PUT_OBJECT -> new Writes(call).putOrCopy();
      case DELETE_OBJECT -> new Deletions(call).one();
      case DELETE_OBJECTS -> new Deletions(call).many();
      case CREATE_UPLOAD -> new Uploads(call).create();
      case PUT_PART -> new Uploads(call).putPart();
      case LIST_PARTS -> new Uploads(call).listParts();
      case ABORT_UPLOAD -> new Uploads(call).abort();
      case COMPLETE_UPLOAD -> new Completion(call).answer();
      case LIST_UPLOADS -> new UploadListing(call).answer();
    };
  }

  @Override
  public HttpResponse forbidden(HttpRequest request, String why) {
    try {
      Unsupported.refuseBrowserFeatures(S3Request.of(request));
    } catch (S3Failure closer) {
      return closer.response().addHeaders(FOR_BROWSERS);
    }
    return S3Error.ACCESS_DENIED.because(why).response();
  }

  @Override
  public String role() {
    return "gfs";
  }

  @Override
  public boolean authenticates() {
    return users.areRequired();
  }

  /** So that a page can link to a presigned URL. */
  @Override
  public boolean admitsWebPages() {
    return users.areRequired();
  }

  @Override
  public Class<? extends ParsingErrorHandler> malformed() {
    return MalformedRequests.class;
  }

  /** Each item of a user's metadata is a header. */
  @Override
  public String parsing() {
    return "max-header-count = 100, max-header-name-length = 256, max-uri-length = 16 KiB";
  }
}
