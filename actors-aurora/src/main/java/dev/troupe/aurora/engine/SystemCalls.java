package dev.troupe.aurora.engine;

import com.dylibso.chicory.runtime.Memory;
import dev.troupe.net.NodeClock;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;

/**
 * The system calls (WASI preview 1) that SQLite makes. They know the database's file and a source
 * of random bytes, and nothing of the host, so no statement can reach a file there.
 */
final class SystemCalls {
  static final String DATABASE = "db";

  /** Without it SQLite seeds {@code random()} with the second of its start. */
  private static final String RANDOM_DEVICE = "dev/urandom";

  private static final int ROOT_FD = 3;
  private static final int DATABASE_FD = 4;
  private static final int RANDOM_FD = 5;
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
  private long position;

  SystemCalls(DatabaseFile file) {
    this.file = file;
  }

  /** Returns WASI's error number. What the file throws ends the instance. */
  int call(String name, Memory memory, long[] args) {
    switch (name) {
      case "fd_seek" -> {
        position = args[1];
        memory.writeLong((int) args[3], position);
      }
      case "fd_read" -> memory.writeI32((int) args[3], read(memory, (int) args[0], (int) args[1]));
      case "fd_write" -> {
        int length = memory.readInt((int) args[1] + 4);
        file.write(position, memory.readBytes(memory.readInt((int) args[1]), length));
        position += length;
        memory.writeI32((int) args[3], length);
      }
      case "fd_filestat_set_size" -> file.truncate(args[1]);
      case "fd_filestat_get" -> describeFile(memory, (int) args[1]);
      case "path_filestat_get" -> {
        if (!path(memory, args).equals(DATABASE)) {
          return NO_SUCH_FILE;
        }
        describeFile(memory, (int) args[4]);
      }
      case "path_open" -> {
        String path = path(memory, args);
        if (!path.equals(DATABASE) && !path.equals(RANDOM_DEVICE)) {
          return NO_SUCH_FILE;
        }
        memory.writeI32((int) args[8], path.equals(DATABASE) ? DATABASE_FD : RANDOM_FD);
      }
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
          memory.writeLong(
              (int) args[2], TimeUnit.MILLISECONDS.toNanos(NodeClock.system().wallMillis()));
      case "fd_sync", "fd_close" -> {}
      default -> {
        return NOT_SUPPORTED;
      }
    }
    return OK;
  }

  private int read(Memory memory, int descriptor, int vector) {
    int length = Math.min(memory.readInt(vector + 4), buffer.length);
    if (descriptor == RANDOM_FD) {
      byte[] seed = new byte[length];
      RANDOM.nextBytes(seed);
      memory.write(memory.readInt(vector), seed);
      return length;
    }
    length = (int) Math.max(0, Math.min(length, file.size() - position));
    file.read(position, buffer, length);
    memory.write(memory.readInt(vector), buffer, 0, length);
    position += length;
    return length;
  }

  private static String path(Memory memory, long[] args) {
    return memory.readString((int) args[2], (int) args[3]);
  }

  private void describeFile(Memory memory, int at) {
    memory.fill((byte) 0, at, at + 64);
    memory.writeLong(at + 8, 1); // inode
    memory.writeByte(at + 16, REGULAR_FILE);
    memory.writeLong(at + 24, 1); // links
    memory.writeLong(at + 32, file.size());
  }
}
