package dev.troupe.app.backup;

import dev.troupe.app.backup.Pieces.Piece;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a backup needs of GFS or Frangipani. Several threads call it, for different files. Its
 * constructor takes the cluster and the screen.
 */
public interface FileService extends AutoCloseable {

  /** A file, folder or link of a snapshot. */
  record Found(Entry entry, List<Piece> pieces) {}

  interface Visitor {
    /**
     * Takes the work of describing one name, which may run on another thread, and finds nothing if
     * the name is gone.
     */
    void visit(String path, Supplier<Optional<Found>> file) throws IOException;
  }

  /** Takes a snapshot of all files, in place of one of this name that a killed backup has left. */
  void takeSnapshot(String name);

  /** Visits all of the snapshot, each folder before its contents. */
  void walk(Visitor visitor) throws IOException;

  /** The files that the walk has missed because they moved. Only one without a snapshot can. */
  default List<String> moved() throws IOException {
    return List.of();
  }

  /** One that is not there is fine. */
  void deleteSnapshot(String name);

  boolean exists(String path);

  /**
   * Makes a file, folder or link in a folder that is there. A file appears whole and with its
   * attributes, or not at all.
   */
  void create(Entry entry, Pieces pieces) throws IOException;

  /** Makes those that are missing, unless {@link #create} does that by itself. */
  default void makeFoldersAbove(String path) throws IOException {}

  /** Whether {@link #createSmall} takes it. */
  default boolean isSmall(Entry entry) {
    return false;
  }

  /** Makes small files as {@link #create} does, but all at once. */
  default void createSmall(List<Entry> entries, Pieces pieces) throws IOException {
    createTogether(entries, pieces);
  }

  /**
   * Makes a plain file that shares its first pieces with one of these. Returns the bytes written.
   */
  default long createFrom(List<Entry> bases, Entry entry, Pieces pieces) throws IOException {
    return createTogether(List.of(entry), pieces);
  }

  /** Makes files of records that share their first pieces. Returns the bytes written. */
  default long createTogether(List<Entry> entries, Pieces pieces) throws IOException {
    for (Entry entry : entries) {
      create(entry, pieces);
    }
    return entries.stream().mapToLong(Entry::length).sum();
  }

  /**
   * Gives a folder the attributes of an entry. One that no restore has left unfinished keeps its
   * owner and gains no right, since it may have been narrowed after the backup.
   */
  void finishFolder(Entry entry);

  /** Called for the root, before the restore makes anything in it. */
  default void beginRoot(Entry root) {}

  /** Makes all that was created durable. */
  @Override
  void close();
}
