package dev.troupe.gfs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The paths that one user alone changes, one call at a time for each, so that every answer can be
 * foretold. Where a call has an unknown end its paths are not used again, and at the end what
 * stands there must be one of the things that are possible.
 */
final class OwnFiles {

  private static final List<String> NAMES =
      List.of("a", "b", "c", "with space", "deep/er/ä.txt", "e");

  /**
   * What may stand at some paths.
   *
   * @param possible each a state of all of them; null where there is nothing
   */
  record Doubt(List<Map<String, byte[]>> possible) {}

  private final String folder;
  private final List<OwnFile> files = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private int replaced;

  OwnFiles(String folder) {
    this.folder = folder;
    NAMES.forEach(name -> files.add(new OwnFile(folder + "/" + name)));
  }

  String folder() {
    return folder;
  }

  List<OwnFile> files() {
    return files;
  }

  List<Doubt> doubts() {
    return doubts;
  }

  /** One that nobody works with, if there is one. */
  Optional<OwnFile> anyIdle(RandomGenerator random) {
    List<OwnFile> idle = files.stream().filter(OwnFile::isIdle).toList();
    return idle.isEmpty() ? Optional.empty() : Optional.of(idle.get(random.nextInt(idle.size())));
  }

  /** A call has an unknown end: its path is as it was, or as it was to be. */
  void doubt(OwnFile file, byte[] wanted) {
    doubts.add(new Doubt(List.of(state(file, file.content), state(file, wanted))));
    replace(file);
  }

  /** The same for a renaming. */
  void doubt(OwnFile from, OwnFile to) {
    Map<String, byte[]> before = state(from, from.content);
    before.put(to.path, to.content);
    Map<String, byte[]> after = state(from, null);
    after.put(to.path, from.content);
    doubts.add(new Doubt(List.of(before, after)));
    replace(from);
    replace(to);
  }

  private static Map<String, byte[]> state(OwnFile file, byte[] content) {
    Map<String, byte[]> state = new TreeMap<>();
    state.put(file.path, content);
    return state;
  }

  private void replace(OwnFile file) {
    files.set(files.indexOf(file), new OwnFile(folder + "/again-" + ++replaced));
  }
}
