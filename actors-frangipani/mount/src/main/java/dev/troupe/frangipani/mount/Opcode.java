package dev.troupe.frangipani.mount;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that the mount serves. The kernel turns the ENOSYS of all others into its own
 * fallback, or into EOPNOTSUPP.
 */
enum Opcode {
  UNSUPPORTED(0),
  LOOKUP(1),
  FORGET(2),
  GETATTR(3),
  SETATTR(4),
  READLINK(5),
  SYMLINK(6),
  MKNOD(8),
  MKDIR(9),
  UNLINK(10),
  RMDIR(11),
  RENAME(12),
  LINK(13),
  OPEN(14),
  READ(15),
  WRITE(16),
  STATFS(17),
  RELEASE(18),
  FSYNC(20),
  SETXATTR(21),
  GETXATTR(22),
  LISTXATTR(23),
  REMOVEXATTR(24),
  FLUSH(25),
  INIT(26),
  OPENDIR(27),
  READDIR(28),
  RELEASEDIR(29),
  FSYNCDIR(30),
  GETLK(31),
  SETLK(32),
  SETLKW(33),
  CREATE(35),
  INTERRUPT(36),
  BATCH_FORGET(42),
  FALLOCATE(43),
  RENAME2(45),
  LSEEK(46);

  private static final Map<Integer, Opcode> BY_NUMBER =
      Stream.of(values()).collect(Collectors.toMap(opcode -> opcode.number, opcode -> opcode));

  final int number;

  Opcode(int number) {
    this.number = number;
  }

  static Opcode of(int number) {
    return BY_NUMBER.getOrDefault(number, UNSUPPORTED);
  }

  boolean isChange() {
    return switch (this) {
      case SETATTR,
          SYMLINK,
          MKNOD,
          MKDIR,
          UNLINK,
          RMDIR,
          RENAME,
          RENAME2,
          LINK,
          WRITE,
          SETXATTR,
          REMOVEXATTR,
          CREATE,
          FALLOCATE ->
          true;
      default -> false;
    };
  }

  boolean hasReply() {
    return this != FORGET && this != BATCH_FORGET && this != INTERRUPT;
  }
}
