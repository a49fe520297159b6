package dev.troupe.zookeeper.client;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.zookeeper.KeeperException.Code;

/** Why a request has failed. The class tells whether a write may have happened. */
public abstract sealed class ZooKeeperFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  private ZooKeeperFailure(String message) {
    super(message, null, false, false); // the stack would be that of the client's thread
  }

  /** What a stage has failed with, without the wrappers of {@code CompletableFuture}. */
  public static Throwable unwrap(Throwable thrown) {
    boolean wraps = thrown instanceof CompletionException || thrown instanceof ExecutionException;
    return wraps && thrown.getCause() != null ? unwrap(thrown.getCause()) : thrown;
  }

  /** Whether a stage has failed because the service has answered with this code. */
  public static boolean is(Throwable thrown, Code code) {
    return unwrap(thrown) instanceof Refused refused && refused.code() == code;
  }

  /** The request is wrong, or the service has said no. Nothing was changed. */
  public static final class Refused extends ZooKeeperFailure {
    private static final long serialVersionUID = 1;

    private final Code code;

    Refused(Code code, String path) {
      this(code, path, words(code));
    }

    Refused(Code code, String path, String words) {
      super(path + ": " + words);
      this.code = code;
    }

    public Code code() {
      return code;
    }

    private static String words(Code code) {
      return switch (code) {
        case NONODE -> "no such znode";
        case NODEEXISTS -> "the znode exists";
        case NOTEMPTY -> "the znode has children";
        case BADVERSION -> "the znode has another version";
        case NOAUTH -> "the ACL does not permit this";
        case INVALIDACL -> "the ACL is invalid";
        case NOCHILDRENFOREPHEMERALS -> "an ephemeral znode can have no children";
        case QUOTAEXCEEDED -> "a quota or the tree's limit is reached";
        case MARSHALLINGERROR -> "the request or its reply is too long";
        case BADARGUMENTS -> "the service does not allow this request";
        case UNIMPLEMENTED -> "the service lacks this kind of request";
        case AUTHFAILED ->
            "the service refuses the client's identity: its password is wrong, or it has no right to zookeeper";
        case SESSIONCLOSEDREQUIRESASLAUTH -> "the service admits only users that it knows";
        default -> "the service answers " + code;
      };
    }
  }

  /** Too many requests are under way. Nothing was changed. */
  public static final class Overloaded extends ZooKeeperFailure {
    private static final long serialVersionUID = 1;

    Overloaded(String path) {
      super(path + ": too many requests are under way");
    }
  }

  /** The connection was lost, or the time limit has passed. A write may have happened, or may. */
  public static final class Unanswered extends ZooKeeperFailure {
    private static final long serialVersionUID = 1;

    Unanswered(String path, String why) {
      super(path + ": " + why);
    }
  }

  /** The session has expired. A write may have happened before. */
  public static final class Expired extends ZooKeeperFailure {
    private static final long serialVersionUID = 1;

    Expired(String path) {
      super(path + ": the session has expired");
    }
  }

  /** The client is closed. A write may have happened before. */
  public static final class Closed extends ZooKeeperFailure {
    private static final long serialVersionUID = 1;

    Closed(String path) {
      super(path + ": the client is closed");
    }
  }
}
