package dev.troupe.app.mapreduce.source;

import dev.troupe.app.mapreduce.source.Fingerprint.Kind;
import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A source file that is compiled again at each save. It asks the files themselves, by their names:
 * the system's events miss a network's disks, and a link whose target is saved.
 */
public final class WatchedSource {

  private final Path source;
  private final List<Fingerprint> watched = new ArrayList<>();

  public WatchedSource(Path source) {
    this.source = source;
  }

  /**
   * Compiles the file as it is now into a jar in this folder.
   *
   * @throws InvalidJobException with the compiler's messages
   */
  public JobSource compile(List<Path> libraries, Path folder) throws IOException {
    watched.clear();
    // By its inode too, since a save that changes no byte asks for a run on the newest data.
    watched.add(Fingerprint.of(Kind.LIBRARY, source));
    List<Fingerprint> used = new ArrayList<>();
    try {
      return JobSource.uncached(source, libraries, folder, used);
    } catch (InvalidJobException e) {
      // A new file may bring the class that is missing.
      used.stream().filter(one -> one.kind() == Kind.PACKAGE).forEach(watched::add);
      throw e;
    } finally {
      used.stream().filter(one -> one.kind() == Kind.SOURCE).forEach(watched::add);
    }
  }

  /** Whether the file, or one that it uses, was saved since the last compilation began. */
  public boolean hasChanged() {
    return watched.stream().anyMatch(one -> !one.equals(Fingerprint.of(one.kind(), one.path())));
  }
}
