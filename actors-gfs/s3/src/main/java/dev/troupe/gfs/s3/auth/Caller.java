package dev.troupe.gfs.s3.auth;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.s3.body.ChunkSignatures;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Operation;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * An identified client, with its current rights to GFS. GFS has no links and resolves no {@code
 * ..}, so a key's text tells whether it lies in a user's folder.
 *
 * @param login empty if the cluster had no users
 */
public record Caller(
    Users users, Optional<Login> login, Optional<ChunkSignatures> chunks, InetAddress client) {
  private static final String SYSTEM = "gfs";

  /** Listing buckets or uploads, making a bucket and deleting in bulk check each name further. */
  public boolean may(Operation operation, S3Request request) {
    ObjectName name = request.name();
    return switch (operation) {
      case LIST_BUCKETS,
          CREATE_BUCKET,
          HEAD_BUCKET,
          GET_LOCATION,
          GET_VERSIONING,
          DELETE_OBJECTS,
          LIST_UPLOADS ->
          maySee(name.folder());
      case LIST_OBJECTS, LIST_OBJECTS_V2, LIST_VERSIONS -> {
        String prefix = request.text("prefix"); // "ann" would also list "anna/"
        yield mayRead(name.withKey(prefix.substring(0, prefix.lastIndexOf('/') + 1)));
      }
      case HEAD_OBJECT -> mayRead(name) || maySee(name.path());
      case GET_OBJECT, GET_TAGS, LIST_PARTS -> mayRead(name);
      case PUT_OBJECT, PUT_PART ->
          (mayWrite(name) && request.copySource().stream().allMatch(this::mayRead))
              || (operation == Operation.PUT_OBJECT && marksFolderAbove(request));
      case DELETE_BUCKET, DELETE_OBJECT, CREATE_UPLOAD, COMPLETE_UPLOAD, ABORT_UPLOAD ->
          mayWrite(name);
    };
  }

  /**
   * Whether it puts the marker of a folder on the way to the user's own, as pyarrow does before it
   * writes. Any write of that user would make this folder too.
   */
  public boolean marksFolderAbove(S3Request request) {
    ObjectName name = request.name();
    return name.key().endsWith("/")
        && request.copySource().isEmpty()
        && !mayWrite(name)
        && mayWriteWithin(name.path());
  }

  public Requester requester() {
    return login.map(Requester::of).orElse(Requester.NONE);
  }

  public boolean mayWriteWithin(String folder) {
    return has(user -> user.mayWriteWithin(SYSTEM, folder));
  }

  public boolean maySee(String folder) {
    return has(user -> user.maySee(SYSTEM, folder));
  }

  /** A right to the bucket covers any key, so its holder hears what is wrong with a bad one. */
  public boolean mayWrite(ObjectName name) {
    return has(user -> user.mayWrite(SYSTEM, name.folder()) || user.mayWrite(SYSTEM, name.path()));
  }

  public boolean mayRead(ObjectName name) {
    return has(user -> user.mayRead(SYSTEM, name.folder()) || user.mayRead(SYSTEM, name.path()));
  }

  private boolean has(Predicate<Login> right) {
    return login.map(right::test).orElseGet(() -> !users.areRequired());
  }

  /** Gives the deletion of a bucket, or of a folder's marker, its line in the audit log. */
  public <T> CompletionStage<T> deletingFolder(String path, CompletionStage<T> work) {
    Origin origin = Origin.of(login, "S3", new InetSocketAddress(client, 0));
    return users
        .audit()
        .recordAfter(
            work, AuditEvent.folderDeleted(origin, SYSTEM, path), GfsException::hadNoEffect);
  }

  public S3Failure denied() {
    return S3Error.ACCESS_DENIED.because(
        login.map(Login::name).orElse("the client") + " lacks the right to gfs that this needs");
  }
}
