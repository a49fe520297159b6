package dev.troupe.gfs.webhdfs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.net.http.ChunkedBody;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.headers.TransferEncoding;
import org.apache.pekko.http.scaladsl.model.TransferEncodings;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Map$;

/** An error as the protocol tells it. Hadoop's client throws the class that its kind names. */
final class RemoteException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger(RemoteException.class);
  private static final int MAX_SHOWN = 1000;

  /**
   * The statuses are those of "Error Responses" in WebHDFS' manual. npm's client takes any other,
   * such as 414 or 503, for success.
   */
  enum Kind {
    BAD_ARGUMENT(400, "java.lang.IllegalArgumentException"),
    UNSUPPORTED(400, "java.lang.UnsupportedOperationException"),
    UNAUTHENTICATED(401, "java.lang.SecurityException"),
    DENIED(403, "org.apache.hadoop.security.AccessControlException"),
    READ_ONLY(403, "org.apache.hadoop.hdfs.protocol.SnapshotAccessControlException"),
    EXISTS(403, "org.apache.hadoop.fs.FileAlreadyExistsException"),
    PARENT_IS_A_FILE(403, "org.apache.hadoop.fs.ParentNotDirectoryException"),
    NOT_EMPTY(403, "org.apache.hadoop.fs.PathIsNotEmptyDirectoryException"),
    BYTE_QUOTA(403, "org.apache.hadoop.hdfs.protocol.DSQuotaExceededException"),
    FILE_QUOTA(403, "org.apache.hadoop.hdfs.protocol.NSQuotaExceededException"),
    BEHIND_THE_END(403, "java.io.EOFException"),
    FAILED(403, "java.io.IOException"),
    NOT_FOUND(404, "java.io.FileNotFoundException"),
    INTERNAL(500, "java.lang.RuntimeException"),
    BUSY(403, "org.apache.hadoop.ipc.RetriableException");

    private final int status;
    private final String javaClass;

    Kind(int status, String javaClass) {
      this.status = status;
      this.javaClass = javaClass;
    }

    RemoteException because(String message) {
      return new RemoteException(this, message);
    }
  }

  private final Kind kind;

  private RemoteException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  /** Hadoop's client looks for these first words. */
  static RemoteException badParameter(String name, String why) {
    return Kind.BAD_ARGUMENT.because(
        "Invalid value for webhdfs parameter \"" + name + "\": " + why);
  }

  static RemoteException of(Throwable failure) {
    Throwable cause = GfsException.unwrapped(failure);
    if (cause instanceof RemoteException known) {
      return known;
    } else if (GfsException.isDenial(cause)) {
      return Kind.DENIED.because(cause.getMessage());
    } else if (cause instanceof GfsException refused) {
      return refused
          .exceededQuota()
          .map(limit -> limit == Quota.Limit.BYTES ? Kind.BYTE_QUOTA : Kind.FILE_QUOTA)
          .orElse(kindOf(refused.why()))
          .because(refused.getMessage());
    }
    LOG.warn("a WebHDFS request has failed", cause);
    return Kind.INTERNAL.because(cause.toString());
  }

  /** For {@code exceptionally}: the value if GFS has refused for one of these reasons. */
  static <T> Function<Throwable, T> onRefusal(T value, Refusal... reasons) {
    return failure -> {
      if (GfsException.unwrapped(failure) instanceof GfsException refused
          && List.of(reasons).contains(refused.why())) {
        return value;
      }
      throw new CompletionException(GfsException.unwrapped(failure));
    };
  }

  private static Kind kindOf(Refusal why) {
    return switch (why) {
      case NOT_FOUND -> Kind.NOT_FOUND;
      case ALREADY_EXISTS, IS_A_FOLDER -> Kind.EXISTS;
      case NOT_A_FOLDER -> Kind.PARENT_IS_A_FILE;
      case NOT_EMPTY -> Kind.NOT_EMPTY;
      case BAD_REQUEST -> Kind.BAD_ARGUMENT;
      default -> Kind.FAILED;
    };
  }

  Kind kind() {
    return kind;
  }

  /**
   * The same answer in a chunked body that breaks off behind the JSON, for a client that would take
   * any whole body for the file. The cause stands in place of the next chunk's size, where Python
   * quotes it in its exception. Without an end of that line, Hadoop's client still reads the JSON.
   */
  HttpResponse brokenResponse() {
    HttpResponse whole = response();
    String cause = "WebHDFS: " + getMessage().replaceAll("[^ -~]", "?").replace(';', ',');
    ByteString body =
        ChunkedBody.chunk(((HttpEntity.Strict) whole.entity()).getData())
            .concat(ByteString.fromString(cause).take(MAX_SHOWN));
    // Pekko would finish a body that it knows to be chunked.
    return whole
        .addHeader(
            TransferEncoding.create(
                new TransferEncodings.Extension("chunked", Map$.MODULE$.empty())))
        .withEntity(
            HttpEntities.createCloseDelimited(
                whole.entity().getContentType(), Source.single(body)));
  }

  HttpResponse response() {
    String message = getMessage();
    ObjectNode error =
        HdfsJson.object()
            .put("exception", kind.javaClass.substring(kind.javaClass.lastIndexOf('.') + 1))
            .put("javaClassName", kind.javaClass)
            .put("message", message.substring(0, Math.min(message.length(), MAX_SHOWN)));
    HttpResponse response = Responses.json("RemoteException", error).withStatus(kind.status);
    return kind == Kind.UNAUTHENTICATED
        ? response
            .addHeader(RawHeader.create("WWW-Authenticate", "Bearer"))
            .addHeader(Connection.create("close"))
        : response;
  }
}
