package dev.troupe.app.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.Parallel;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.options.Counting;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.LinkOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the file commands need of GFS or Frangipani. An entry describes a file as {@code --json}
 * prints it, with at least {@code path}, {@code kind}, {@code length} and {@code modified}.
 */
public interface RemoteFiles extends AutoCloseable {
  interface Visitor {
    void visit(ObjectNode entry) throws IOException;
  }

  /** Reads names, and changes nothing. */
  interface Check<T> {
    T run() throws IOException;
  }

  /** Repeats a look at these paths and patterns until no job has changed a table meanwhile. */
  default <T> T atOneMoment(List<String> patterns, Check<T> check) throws IOException {
    return check.run();
  }

  /** The path that the user means by a word of the command line. */
  default String resolve(String path) {
    return path;
  }

  /** The folder that a command without a path shows. */
  default String defaultFolder() {
    return "/";
  }

  /** A pattern that matches nothing is a failure, unless it may be missing. */
  List<String> matching(String pattern, boolean mayBeMissing) throws IOException;

  /** Returns a short entry, or none if nothing has the path. */
  Optional<ObjectNode> find(String path, LinkOption... links) throws IOException;

  /** Returns the full entry. */
  ObjectNode stat(String path) throws IOException;

  /** Visits the entries of a folder by name, or the entry of a file. */
  void list(String path, Visitor visitor) throws IOException;

  /** Returns what {@code ls} prints before the length. */
  String firstColumns(ObjectNode entry);

  void makeFolder(String path) throws IOException;

  void delete(String path, boolean recursive, Counting progress) throws IOException;

  /** May delete the first of a pattern's matches together, if they are files. Returns how many. */
  default int deleteTogether(List<String> matches) {
    return 0;
  }

  /** Returns the new path. */
  String rename(String from, String to, boolean replace) throws IOException;

  void read(String path, OutputStream to, Progress progress) throws IOException;

  Plan<?> put(List<String> sources, String target, CopyOptions options) throws IOException;

  Plan<?> get(List<String> sources, String target, CopyOptions options) throws IOException;

  /**
   * Whether a doubtful command line is refused before anything changes, as {@code fs} does. {@code
   * gfs} goes as far as it can, and scripts may rely on that.
   */
  boolean isStrict();

  /** Throws a failure in this system's words, or returns the exit status if it needs none. */
  int explain(Exception failure) throws Exception;

  @Override
  void close();

  default boolean isFolder(String path, LinkOption... links) throws IOException {
    return find(path, links).filter(RemoteFiles::isFolder).isPresent();
  }

  static boolean isFolder(ObjectNode entry) {
    return entry.path("kind").asText().equals("folder");
  }

  /** A copy in the system's own steps, what each step means, and how to run some of them. */
  record Plan<S>(List<S> steps, Parallel.Task<S, Item> meaning, Runner<S> runner) {}

  /** One file, folder or link of a copy. */
  record Item(String from, String to, boolean folder, boolean link, long bytes) {}

  interface Runner<S> {
    /** Returns what {@code --json} prints for each step, which is made only if it is read. */
    Stream<ObjectNode> run(List<S> steps, Parallel parallel, Progress progress) throws IOException;
  }
}
