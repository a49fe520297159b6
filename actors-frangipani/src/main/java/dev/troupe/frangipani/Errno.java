package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import org.apache.pekko.annotation.InternalApi;

/** The error numbers of Linux with which a call of a {@code Vfs} fails. */
@InternalApi
public enum Errno {
  EPERM(1),
  ENOENT(2),
  EINTR(4),
  EIO(5),
  ENXIO(6),
  EBADF(9),
  EAGAIN(11),
  EACCES(13),
  EBUSY(16),
  EEXIST(17),
  ENOTDIR(20),
  EISDIR(21),
  EINVAL(22),
  EFBIG(27),
  ENOSPC(28),
  EROFS(30),
  ERANGE(34),
  ENAMETOOLONG(36),
  ENOLCK(37),
  ENOSYS(38),
  ENOTEMPTY(39),
  ELOOP(40),
  ENODATA(61),
  EPROTO(71),
  EOPNOTSUPP(95),
  ECONNABORTED(103),
  ENOTCONN(107),
  ESTALE(116);

  public final int number;

  Errno(int number) {
    this.number = number;
  }

  public static Errno of(FrangipaniException failure) {
    if (failure.errno != null) {
      return failure.errno;
    }
    return switch (failure.reason()) {
      case NOT_FOUND -> ENOENT;
      case EXISTS -> EEXIST;
      case NOT_DIRECTORY -> ENOTDIR;
      case IS_DIRECTORY -> EISDIR;
      case NOT_EMPTY -> ENOTEMPTY;
      case NOT_LINK, INVALID -> EINVAL;
      case LOOP -> ELOOP;
      case NAME_TOO_LONG -> ENAMETOOLONG;
      case DENIED -> EACCES;
      case TOO_LARGE -> EFBIG;
      case NO_SPACE -> ENOSPC;
      case NO_LOCKS -> ENOLCK;
      case READ_ONLY -> EROFS;
      case NO_SNAPSHOT, TOO_MANY_SNAPSHOTS, DAMAGED, LEASE_LOST, TIMED_OUT, OVERLOADED, CLOSED ->
          EIO;
    };
  }

  /** A failure with this number. */
  public FrangipaniException at(String subject, String explanation) {
    return new FrangipaniException(Reason.INVALID, subject, explanation, this);
  }
}
