package dev.troupe.frangipani;

import dev.troupe.frangipani.petal.Snapshot;
import org.apache.pekko.annotation.InternalApi;

/**
 * A call has failed. Unless it was a sync, an unmount or about a snapshot, it has changed nothing.
 */
public final class FrangipaniException extends RuntimeException {
  /** Why; in the words of POSIX where it has some. */
  public enum Reason {
    NOT_FOUND("No such file or directory"),
    EXISTS("File exists"),
    NOT_DIRECTORY("Not a directory"),
    IS_DIRECTORY("Is a directory"),
    NOT_EMPTY("Directory not empty"),
    NOT_LINK("Not a symbolic link"),
    LOOP("Too many levels of symbolic links"),
    NAME_TOO_LONG("File name too long: a name has 255 bytes at most, a path 4096 characters"),
    INVALID("Invalid argument"),
    DENIED("Permission denied"),
    TOO_LARGE("File too large: a file has 16 TiB at most"),
    NO_SPACE("No space left on device"),
    NO_LOCKS("No locks available: a file has 1000 locked ranges at most"),
    READ_ONLY("Read-only file system: it is a snapshot"),
    NO_SNAPSHOT("No such snapshot"),
    TOO_MANY_SNAPSHOTS("There are " + Snapshot.MOST + " snapshots already: delete one"),
    DAMAGED("A block is damaged: run fsck"),
    LEASE_LOST(
        "This workstation has lost its lease, and could not keep an open file or a change; its log says more"),
    TIMED_OUT("Timed out"),
    OVERLOADED("Too many calls wait at this workstation"),
    CLOSED("Closed");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    @InternalApi
    public FrangipaniException at(String subject) {
      return new FrangipaniException(this, subject, text, null);
    }

    @InternalApi
    public FrangipaniException at(String subject, String detail) {
      return new FrangipaniException(this, subject, text + ": " + detail, null);
    }
  }

  private final Reason reason;
  private final String explanation;

  /** Null unless a kernel needs to know more than the reason. */
  final Errno errno;

  /** Without a stack trace: it would show the workstation, not the caller. */
  FrangipaniException(Reason reason, String subject, String explanation, Errno errno) {
    super(subject + ": " + explanation, null, true, false);
    this.reason = reason;
    this.explanation = explanation;
    this.errno = errno;
  }

  public Reason reason() {
    return reason;
  }

  /** The message without the path. */
  public String explanation() {
    return explanation;
  }
}
