package dev.troupe.mapreduce.key;

import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.TableWrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells which files of a plain table hold the rows of each named run. A record is a name of the
 * form {@code RUN~INPUT~TAG~COUNT~FOLDERS}: so many files with that tag lie in these folders, of
 * which it has short digests. With too many for a name it has none, and counts in all folders.
 */
public final class RunRecords {
  private static final String MARK = "~";
  private static final int FOLDER_DIGITS = 8;
  private static final int MAX_FOLDERS = 12;
  private static final Pattern RECORD =
      Pattern.compile("([^~]+)~(\\d{0,19})~(\\w*)~(\\d{1,9})~((?:\\w{8})*)");

  /** Some files of one run. No folders stand for all. */
  private record Files(String tag, int count, List<String> folders) {}

  private record Run(String input, List<Files> files) {}

  /** By tag and folder. */
  private final Map<String, Map<String, Integer>> counts;

  private final Map<String, Run> runs = new TreeMap<>();
  private final List<String> others = new ArrayList<>();

  /**
   * For one output.
   *
   * @param paths of its files, from its folder on
   * @param names its records, among others
   */
  public RunRecords(List<String> paths, List<String> names) {
    counts = counts(paths);
    for (String name : names) {
      Matcher record = RECORD.matcher(name);
      if (record.matches()) {
        List<String> folders =
            record.group(5).isEmpty()
                ? List.of()
                : List.of(record.group(5).split("(?<=\\G.{8})", 0));
        runs.computeIfAbsent(record.group(1), run -> new Run(record.group(2), new ArrayList<>()))
            .files
            .add(new Files(record.group(3), Integer.parseInt(record.group(4)), folders));
      } else {
        others.add(name);
      }
    }
  }

  private static Map<String, Map<String, Integer>> counts(List<String> paths) {
    Map<String, Map<String, Integer>> counts = new TreeMap<>();
    for (String path : paths) {
      String folder =
          TableWrite.digest(path.substring(0, path.lastIndexOf('/'))).substring(0, FOLDER_DIGITS);
      counts
          .computeIfAbsent(PartNames.tag(path), tag -> new TreeMap<>())
          .merge(folder, 1, Integer::sum);
    }
    return counts;
  }

  /** The records of a run that adds these files. */
  public static List<String> of(String run, OptionalLong input, List<String> paths) {
    Map<String, Map<String, Integer>> counts = counts(paths);
    List<Files> files = new ArrayList<>();
    counts.forEach((tag, folders) -> files.add(files(tag, folders.keySet(), folders)));
    return names(
        run,
        input.isPresent() ? String.valueOf(input.getAsLong()) : "",
        files.isEmpty() ? List.of(new Files("none", 0, List.of())) : files);
  }

  private static Files files(String tag, Set<String> folders, Map<String, Integer> ofTag) {
    boolean all = folders.size() > MAX_FOLDERS;
    return new Files(
        tag,
        (all ? ofTag.keySet() : folders).stream().mapToInt(ofTag::get).sum(),
        all ? List.of() : List.copyOf(folders));
  }

  private static List<String> names(String run, String input, List<Files> files) {
    return files.stream()
        .map(
            one ->
                String.join(
                    MARK,
                    run,
                    input,
                    one.tag,
                    String.valueOf(one.count),
                    String.join("", one.folders)))
        .toList();
  }

  /** For a run that is known to have taken effect. It may have no records. */
  public EarlierRun find(String name) {
    Run run = runs.getOrDefault(name, new Run("", List.of()));
    return new EarlierRun(
        isWhole(run.files) ? EarlierRun.State.PRESENT : EarlierRun.State.CHANGED,
        run.input.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(run.input)));
  }

  private Map<String, Integer> ofTag(Files files) {
    return counts.getOrDefault(files.tag, Map.of());
  }

  private Collection<String> foldersOf(Files files) {
    return files.folders.isEmpty() ? ofTag(files).keySet() : files.folders;
  }

  private boolean isWhole(List<Files> all) {
    return all.stream()
        .allMatch(
            files ->
                files.count
                    == foldersOf(files).stream()
                        .mapToInt(folder -> ofTag(files).getOrDefault(folder, 0))
                        .sum());
  }

  /**
   * All names, once some files are replaced by a copy of their rows.
   *
   * @param copy the paths of the new files
   */
  public List<String> afterCopy(List<String> copied, List<String> copy) {
    Map<String, Map<String, Integer>> gone = counts(copied);
    Map<String, Map<String, Integer>> come = counts(copy);
    // After one merge, most runs have the same files.
    Map<List<Files>, List<Files>> known = new HashMap<>();
    List<String> names = new ArrayList<>(others);
    runs.forEach(
        (name, run) ->
            names.addAll(
                names(
                    name,
                    run.input,
                    known.computeIfAbsent(
                        run.files,
                        files ->
                            isWhole(files) && !come.isEmpty()
                                ? afterCopy(files, gone, come)
                                : files))));
    return names;
  }

  private List<Files> afterCopy(
      List<Files> before,
      Map<String, Map<String, Integer>> gone,
      Map<String, Map<String, Integer>> come) {
    List<Files> after = new ArrayList<>();
    Set<String> moved = new TreeSet<>();
    for (Files files : before) {
      Map<String, Integer> left = new TreeMap<>(ofTag(files));
      left.entrySet().removeAll(gone.getOrDefault(files.tag, Map.of()).entrySet());
      Set<String> staying = new TreeSet<>();
      foldersOf(files).forEach(folder -> (left.containsKey(folder) ? staying : moved).add(folder));
      if (!staying.isEmpty()) {
        after.add(files(files.tag, staying, left));
      }
    }
    if (moved.isEmpty()) {
      return before;
    }
    // Under other folders the rows may be in any of the new files.
    come.forEach(
        (tag, folders) ->
            after.add(
                files(
                    tag, folders.keySet().containsAll(moved) ? moved : folders.keySet(), folders)));
    return after;
  }
}
