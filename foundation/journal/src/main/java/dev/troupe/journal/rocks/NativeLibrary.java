package dev.troupe.journal.rocks;

import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.RealDisk;
import dev.troupe.journal.disk.JournalLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.rocksdb.Env;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native part from its jar by way of the data folder, which is locked by now. By
 * itself RocksDB unpacks 17 MB into the temporary folder at each start, and a killed process leaves
 * them there. The temporary folder serves where the data disk is full or mounted {@code noexec}.
 */
public final class NativeLibrary {
  public static final long BYTES = 20_000_000;

  /**
   * All RocksDBs of a process share one pool for flushes and one for compactions, by default of one
   * thread each. The journal's writes would then stall behind the long jobs of a large store.
   */
  private static final int BACKGROUND_THREADS = 8;

  private static boolean loaded;

  private NativeLibrary() {}

  /** Loads it, once for each JVM. */
  public static synchronized void load(Path dataFolder) throws IOException {
    if (loaded) {
      return;
    }
    requireJar();
    // Windows cannot delete a loaded library, so a test could not delete its data folder.
    Path own =
        RealDisk.isOnWindows(dataFolder)
            ? Files.createTempDirectory("troupe-rocksdb")
            : dataFolder.resolve("native");
    try {
      loadFrom(own, Files.exists(own));
    } catch (IOException | UnsatisfiedLinkError first) {
      try {
        loadFrom(Files.createTempDirectory("troupe-rocksdb"), false);
      } catch (IOException | UnsatisfiedLinkError second) {
        throw new JournalUnavailableException(
            "RocksDB's library could not be loaded from the data folder ("
                + first.getMessage()
                + ") nor from the temporary one ("
                + second.getMessage()
                + "); set -Djava.io.tmpdir to a folder with 20 MB free that is not mounted noexec",
            second);
      }
    }
    RocksDB.loadLibrary();
    Env.getDefault()
        .incBackgroundThreadsIfNeeded(BACKGROUND_THREADS, Priority.LOW)
        .incBackgroundThreadsIfNeeded(BACKGROUND_THREADS, Priority.HIGH);
    loaded = true;
  }

  /** Without a cause, since Pekko reports a plugin's failure by the message of its root cause. */
  private static void requireJar() {
    try {
      Class.forName("org.rocksdb.RocksDB", false, NativeLibrary.class.getClassLoader());
    } catch (ClassNotFoundException excluded) {
      throw new IllegalStateException(
          "RocksDB is not on the class path: add org.rocksdb:rocksdbjni. Raft alone runs without it"
              + " if troupe.raft.journal-plugin and troupe.raft.snapshot-plugin both name plugins"
              + " that are not Troupe's");
    }
  }

  private static void loadFrom(Path folder, boolean keepFolder) throws IOException {
    Files.createDirectories(folder);
    try {
      clear(folder);
      NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
    } finally {
      clear(folder);
      if (!keepFolder) {
        folder.toFile().delete(); // it stays where the library does
      }
    }
  }

  private static boolean isLibrary(Path file) {
    return file.getFileName().toString().startsWith("librocksdbjni");
  }

  public static void clear(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(NativeLibrary::isLibrary).toList()) {
        try {
          Files.deleteIfExists(file);
        } catch (IOException e) {
          // Some systems do not let a loaded library be deleted: the next start does.
          JournalLog.nativeLibraryStays(file, e);
        }
      }
    }
  }
}
