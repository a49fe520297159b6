package dev.troupe.mapreduce.task.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Finds what a path or pattern stands for. It goes down level by level, asks for a few folders at
 * once, and lists none twice. One walk serves one path or pattern.
 */
public final class FileWalk {

  /** Any number of folders, also none. As the last part it is a {@code *}, as in zsh. */
  private static final String ANY_FOLDERS = "**";

  private final FileTree tree;
  private final boolean forJob;
  private final Map<String, CompletionStage<List<Entry>>> listed = new ConcurrentHashMap<>();
  private final Map<String, Entry> hidden = new ConcurrentHashMap<>();
  private final Set<Doubt> doubts = ConcurrentHashMap.newKeySet();

  private FileWalk(FileTree tree, boolean forJob) {
    this.tree = tree;
    this.forJob = forJob;
  }

  /** Passes over what jobs do not read. */
  public static FileWalk forJob(FileTree tree) {
    return new FileWalk(tree, true);
  }

  /** Passes over names that begin with a dot. */
  public static FileWalk asShell(FileTree tree) {
    return new FileWalk(tree, false);
  }

  /** The files of a job. Fails if a path is not there, or nothing matches a pattern. */
  public static CompletionStage<InputListing> inputs(FileTree tree, List<String> inputs) {
    LoggedTables tables = new LoggedTables(tree);
    return Batches.map(inputs, input -> forJob(tree).input(input, tables))
        .thenApply(InputListing::joined);
  }

  private CompletionStage<InputListing> input(String input, LoggedTables tables) {
    return named(input).thenCompose(named -> input(input, named, tables));
  }

  private CompletionStage<InputListing> input(
      String input, List<Entry> named, LoggedTables tables) {
    return withAllBelow(named)
        .thenCompose(
            all -> {
              List<Entry> files = byPath(all.stream().filter(entry -> !entry.isFolder()).toList());
              // One alternative may pass over what another names.
              all.forEach(entry -> hidden.remove(entry.path()));
              List<String> empty = files.isEmpty() ? List.of(input) : List.of();
              return tables
                  .around(all, listed)
                  .thenApply(found -> found.stream().map(one -> seenFrom(named, one)).toList())
                  .thenApply(
                      found ->
                          new InputListing(files, hidden.size(), empty, found, 0, doubts(all)));
            });
  }

  /** One doubt of each kind about an input that has these files and folders. */
  private List<Doubt> doubts(List<Entry> all) {
    if (all.stream().allMatch(Entry::isFolder)) {
      hidden.values().stream()
          .filter(ListingRules::mayHaveData)
          .forEach(entry -> doubts.add(new Doubt(Doubt.Kind.ONLY_SKIPPED, entry.path())));
    }
    Map<Doubt.Kind, Doubt> first = new TreeMap<>();
    doubts.stream()
        .sorted(Comparator.comparing(Doubt::path))
        .forEach(doubt -> first.putIfAbsent(doubt.kind(), doubt));
    return List.copyOf(first.values());
  }

  private LoggedTable seenFrom(List<Entry> named, LoggedTable table) {
    return table.isDelta()
        ? table.seenFrom(named.stream().map(entry -> tree.absolute(entry.path())).toList())
        : table;
  }

  /** A name that exists is never taken for a pattern, and is read even if it is hidden. */
  private CompletionStage<List<Entry>> named(String input) {
    return tree.stat(input)
        .thenCompose(
            entry -> {
              if (entry.isPresent()) {
                return completedFuture(List.of(entry.get()));
              }
              return PathPattern.isPattern(input) ? someMatches(input) : tree.list(input);
            });
  }

  private CompletionStage<List<Entry>> someMatches(String pattern) {
    return matches(pattern)
        .thenApply(
            found -> {
              if (found.isEmpty()) {
                String but =
                    hidden.isEmpty() ? "" : ", and names that begin with _ or . are skipped";
                throw new InvalidJobException(pattern + ": nothing matches" + but);
              }
              return found;
            });
  }

  /** The files and folders that match, each once, by path. */
  public CompletionStage<List<Entry>> matches(String pattern) {
    return completedFuture(pattern)
        .thenApply(PathPattern::alternatives)
        .thenCompose(all -> Batches.flatMap(all, this::matchesWithoutBraces))
        .thenApply(FileWalk::byPath);
  }

  private CompletionStage<List<Entry>> matchesWithoutBraces(String pattern) {
    List<String> parts = Arrays.stream(pattern.split("/")).filter(part -> !part.isEmpty()).toList();
    CompletionStage<List<Entry>> found =
        tree.stat(pattern.startsWith("/") ? "/" : "").thenApply(FileWalk::asList);
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      boolean last = i == parts.size() - 1;
      boolean anyFolders = part.equals(ANY_FOLDERS) && !last;
      found =
          found
              .thenApply(FileWalk::folders)
              .thenCompose(
                  folders ->
                      anyFolders
                          ? withFoldersBelow(folders).thenApply(FileWalk::byPath)
                          : Batches.flatMap(folders, folder -> matchesIn(folder, part, last)));
    }
    return found;
  }

  private CompletionStage<List<Entry>> matchesIn(Entry folder, String part, boolean last) {
    if (!PathPattern.hasWildcard(part)) {
      boolean top = folder.path().isEmpty() || folder.path().equals("/");
      return tree.stat(folder.path() + (top ? "" : "/") + part).thenApply(FileWalk::asList);
    }
    Pattern regex = regex(part);
    return list(folder)
        .thenApply(all -> last ? noteUnfinished(all, regex) : all)
        .thenApply(all -> all.stream().filter(e -> regex.matcher(e.name()).matches()).toList())
        .thenApply(found -> hasHiddenMark(part) ? found : visible(found));
  }

  /** Notes what would match if it were finished, and returns the entries. */
  private List<Entry> noteUnfinished(List<Entry> entries, Pattern regex) {
    for (Doubt doubt : ListingRules.doubts(entries)) {
      String name = doubt.path().substring(doubt.path().lastIndexOf('/') + 1);
      if (doubt.kind() == Doubt.Kind.UNFINISHED
          && regex.matcher(name.replace(ListingRules.COPYING, "")).matches()) {
        doubts.add(doubt);
      }
    }
    return entries;
  }

  private static Pattern regex(String part) {
    try {
      return PathPattern.regex(part);
    } catch (PatternSyntaxException e) {
      throw new InvalidJobException(part + " is no pattern: " + e.getDescription(), e);
    }
  }

  private CompletionStage<List<Entry>> withAllBelow(List<Entry> entries) {
    return descend(
        entries,
        level -> {
          doubts.addAll(ListingRules.doubts(level));
          return visible(level);
        });
  }

  private CompletionStage<List<Entry>> withFoldersBelow(List<Entry> folders) {
    return descend(folders, all -> visible(folders(all)));
  }

  private CompletionStage<List<Entry>> descend(
      List<Entry> level, Function<List<Entry>, List<Entry>> wanted) {
    if (level.isEmpty()) {
      return completedFuture(level);
    }
    return Batches.flatMap(byPath(folders(level)), this::list)
        .thenCompose(below -> descend(wanted.apply(below), wanted))
        .thenApply(
            below -> {
              List<Entry> all = new ArrayList<>(level);
              all.addAll(below);
              return all;
            });
  }

  private CompletionStage<List<Entry>> list(Entry folder) {
    return listed.computeIfAbsent(folder.path(), tree::list);
  }

  private List<Entry> visible(List<Entry> entries) {
    // Troupe's own records in a table are no news.
    entries.stream()
        .filter(entry -> isHidden(entry) && !entry.name().startsWith(".troupe-"))
        .forEach(e -> hidden.put(e.path(), e));
    return entries.stream().filter(entry -> !isHidden(entry)).toList();
  }

  /** As in Spark: a folder such as {@code _day=1} has the rows of a column that begins so. */
  private boolean isHidden(Entry entry) {
    if (forJob && entry.isFolder() && entry.name().startsWith("_")) {
      return !entry.name().contains("=");
    }
    return hasHiddenMark(entry.name())
        || (forJob && !entry.isFolder() && entry.name().endsWith(ListingRules.COPYING));
  }

  private boolean hasHiddenMark(String name) {
    return name.startsWith(".") || (forJob && name.startsWith("_"));
  }

  private static List<Entry> folders(List<Entry> entries) {
    return entries.stream().filter(Entry::isFolder).toList();
  }

  private static List<Entry> asList(Optional<Entry> entry) {
    return entry.stream().toList();
  }

  /** Each once. A folder's content follows the folder at once, so the slash sorts first. */
  private static List<Entry> byPath(List<Entry> entries) {
    Map<String, Entry> sorted = new TreeMap<>();
    entries.forEach(entry -> sorted.put(entry.path().replace('/', '\0'), entry));
    return List.copyOf(sorted.values());
  }
}
