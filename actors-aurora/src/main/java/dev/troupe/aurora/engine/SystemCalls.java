package dev.troupe.aurora.engine;

import com.dylibso.chicory.runtime.Memory;
import dev.troupe.aurora.SqlException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The system calls (WASI preview 1) that SQLite makes. They know the database's file, temporary
 * files and a source of random bytes, and nothing of the host, so no statement can reach a file
 * there.
 */
final class SystemCalls {
  static final String DATABASE = "db";

  /** Without it SQLite seeds {@code random()} with the second of its start. */
  private static final String RANDOM_DEVICE = "dev/urandom";

  private static final String JOURNAL = DATABASE + "-journal";
  private static final String TEMPORARY_FOLDER = "tmp";

  private static final int ROOT_FD = 3;
  private static final int RANDOM_FD = OpenFiles.FIRST - 1;
  private static final byte DIRECTORY = 3;
  private static final byte REGULAR_FILE = 4;
  private static final int OK = 0;
  private static final int BAD_DESCRIPTOR = 8;
  private static final int NO_SUCH_FILE = 44;
  private static final int NOT_SUPPORTED = 52;
  private static final int LARGEST_PAGE = 65_536;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final DatabaseFile file;
  private final byte[] buffer = new byte[LARGEST_PAGE];
  private final OpenFiles files;

  /**
   * SQLite calls fchmod on a new temporary file unless fstat fails, and this build lacks fchmod.
   */
  private boolean refusesNextStat;

  /** The clock stands still during a statement, so that all its readings agree. */
  Instant now = Instant.EPOCH;

  SystemCalls(DatabaseFile file) {
    this.file = file;
    this.files = new OpenFiles(file.scratch());
  }

  /** Returns WASI's error number. What the file throws ends the instance. */
  int call(String name, Memory memory, long[] args) {
    try {
      return answer(name, memory, args);
    } catch (SqlException e) {
      throw new VolumeFile.Failure(e);
    }
  }

  void closeFiles() {
    files.closeAll();
  }

  private int answer(String name, Memory memory, long[] args) {
    switch (name) {
      case "fd_seek" -> {
        files.get(args[0]).position = args[1];
        memory.writeLong((int) args[3], args[1]);
      }
      case "fd_read" -> memory.writeI32((int) args[3], read(memory, (int) args[0], (int) args[1]));
      case "fd_write" ->
          memory.writeI32((int) args[3], write(memory, files.get(args[0]), (int) args[1]));
      case "fd_filestat_set_size" -> files.get(args[0]).file.truncate(args[1]);
      case "fd_filestat_get" -> {
        if (refusesNextStat) {
          refusesNextStat = false;
          return NOT_SUPPORTED;
        }
        describe(memory, (int) args[1], REGULAR_FILE, files.get(args[0]).file.size());
      }
      case "path_filestat_get" -> {
        return describePath(memory, path(memory, args), (int) args[4]);
      }
      case "path_open" -> {
        return open(memory, path(memory, args), (int) args[8]);
      }
      case "fd_close" -> files.close((int) args[0]);
      case "fd_fdstat_get" -> {
        int at = (int) args[1];
        memory.writeLong(at, args[0] == ROOT_FD ? DIRECTORY : REGULAR_FILE);
        memory.writeLong(at + 8, -1); // all rights
        memory.writeLong(at + 16, -1);
      }
      case "fd_prestat_get" -> {
        if (args[0] != ROOT_FD) {
          return BAD_DESCRIPTOR;
        }
        memory.writeI32((int) args[1], 0);
        memory.writeI32((int) args[1] + 4, "/".length());
      }
      case "fd_prestat_dir_name" -> memory.writeString((int) args[1], "/");
      case "environ_sizes_get" -> {
        memory.writeI32((int) args[0], 0);
        memory.writeI32((int) args[1], 0);
      }
      case "clock_time_get" ->
          memory.writeLong((int) args[2], TimeUnit.MILLISECONDS.toNanos(now.toEpochMilli()));
      case "fd_sync", "path_unlink_file" -> {}
      default -> {
        return NOT_SUPPORTED;
      }
    }
    return OK;
  }

  private int open(Memory memory, String path, int result) {
    if (path.equals(DATABASE)) {
      memory.writeI32(result, files.open(file));
    } else if (path.equals(RANDOM_DEVICE)) {
      memory.writeI32(result, RANDOM_FD);
    } else if (path.equals(JOURNAL) || path.startsWith(TEMPORARY_FOLDER + "/")) {
      memory.writeI32(result, files.openTemporary());
      refusesNextStat = !path.equals(JOURNAL);
    } else {
      return NO_SUCH_FILE;
    }
    return OK;
  }

  private int describePath(Memory memory, String path, int result) {
    switch (path) {
      case DATABASE -> describe(memory, result, REGULAR_FILE, file.size());
      case TEMPORARY_FOLDER -> describe(memory, result, DIRECTORY, 0);
      default -> {
        return NO_SUCH_FILE;
      }
    }
    return OK;
  }

  private static int write(Memory memory, OpenFiles.Handle to, int vector) {
    int length = memory.readInt(vector + 4);
    to.file.write(to.position, memory.readBytes(memory.readInt(vector), length));
    to.position += length;
    return length;
  }

  private int read(Memory memory, int descriptor, int vector) {
    int length = Math.min(memory.readInt(vector + 4), buffer.length);
    if (descriptor == RANDOM_FD) {
      byte[] seed = new byte[length];
      RANDOM.nextBytes(seed);
      memory.write(memory.readInt(vector), seed);
      return length;
    }
    OpenFiles.Handle from = files.get(descriptor);
    length = (int) Math.max(0, Math.min(length, from.file.size() - from.position));
    from.file.read(from.position, buffer, length);
    memory.write(memory.readInt(vector), buffer, 0, length);
    from.position += length;
    return length;
  }

  private static String path(Memory memory, long[] args) {
    return memory.readString((int) args[2], (int) args[3]);
  }

  private static void describe(Memory memory, int at, byte type, long size) {
    memory.fill((byte) 0, at, at + 64);
    memory.writeLong(at + 8, 1); // inode
    memory.writeByte(at + 16, type);
    memory.writeLong(at + 24, 1); // links
    memory.writeLong(at + 32, size);
  }
}
