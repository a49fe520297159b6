package dev.troupe.gfs.rights;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.FileStatus;
import dev.troupe.net.Hashes;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers which files were lately seen at which paths. Ids can be guessed, and the master does
 * not know an id's path, so a user gets a file by its id only if she has seen it at a path that she
 * may read. Safe for all threads.
 */
public interface FileIds {

  /** For a caller whose ids come from the nodes, never from the user. */
  FileIds TRUSTED =
      new FileIds() {
        @Override
        public void note(String user, FileStatus file) {}

        @Override
        public boolean hasHad(String user, long fileId, String path) {
          return true;
        }
      };

  void note(String user, FileStatus file);

  /** False also for a file that is forgotten. */
  boolean hasHad(String user, long fileId, String path);

  /** Takes eight bytes for each place. A file pushes out the one that had its place. */
  static FileIds recent(int places) {
    AtomicLongArray seen = new AtomicLongArray(places);
    long salt = new SecureRandom().nextLong();
    return new FileIds() {
      @Override
      public void note(String user, FileStatus file) {
        long hash = hash(salt + ":" + user + ":" + file.fileId() + ":" + file.path());
        seen.set(Math.floorMod(hash, places), hash);
      }

      @Override
      public boolean hasHad(String user, long fileId, String path) {
        long hash = hash(salt + ":" + user + ":" + fileId + ":" + path);
        return seen.get(Math.floorMod(hash, places)) == hash;
      }
    };
  }

  private static long hash(String text) {
    return ByteBuffer.wrap(Hashes.named("SHA-256").digest(text.getBytes(UTF_8))).getLong();
  }
}
