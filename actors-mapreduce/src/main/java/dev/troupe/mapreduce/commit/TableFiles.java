package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.files.LoggedTable;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The files that jobs read in a folder, at one moment.
 *
 * @param version from before the files were listed
 */
record TableFiles(String root, FolderVersion version, List<FileTree.Entry> all) {

  /** Refuses a file, and a table whose log would not know of the change. */
  static CompletionStage<TableFiles> of(JobFiles files, String root) {
    return files
        .version(root)
        .thenCompose(
            version ->
                version.exists()
                    ? files.listing(List.of(root)).thenApply(found -> of(root, version, found))
                    : completedStage(new TableFiles(root, version, List.of())));
  }

  private static TableFiles of(String root, FolderVersion version, InputListing found) {
    ListingRules.checkOneTable(found);
    if (found.files().stream().anyMatch(file -> file.path().equals(root))) {
      throw new InvalidJobException("the output " + root + " is a file, not a folder");
    }
    if (!found.tables().isEmpty()) {
      LoggedTable table = found.tables().get(0);
      throw new InvalidJobException(
          "%s is a table of %s, whose log would not know of this run%s"
              .formatted(
                  table.folder(),
                  table.format(),
                  table.format().startsWith("Delta")
                      ? "; -D output.kind=delta writes to it, as does --to delta"
                      : ""));
    }
    return new TableFiles(root, version, found.files());
  }

  /** GFS never changes the bytes that an id has, and only adds to them. */
  static String identity(FileTree.Entry file) {
    return file.path() + "\0" + file.fileId() + "\0" + file.length() + "\0";
  }

  /** The folder that a file is in: empty for the root, else with a slash before each name. */
  String folderOf(FileTree.Entry file) {
    return file.path().substring(root.length(), file.path().lastIndexOf('/'));
  }

  /** A digest of the files in each folder that has some. */
  SortedMap<String, String> digests() {
    SortedMap<String, String> digests =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    this::folderOf,
                    TreeMap::new,
                    Collectors.mapping(TableFiles::identity, Collectors.joining())));
    digests.replaceAll((folder, files) -> TableWrite.digest(files));
    return digests;
  }

  /** The first line makes the parts' names differ from those of all earlier runs. */
  String toState(boolean withDigests) {
    StringBuilder state = new StringBuilder(version + "\n");
    if (withDigests) {
      digests()
          .forEach(
              (folder, digest) ->
                  state.append(digest).append(URLEncoder.encode(folder, UTF_8)).append('\n'));
    }
    return state.toString();
  }

  static SortedMap<String, String> digestsOf(String state) {
    int length = TableWrite.digest("").length();
    SortedMap<String, String> digests = new TreeMap<>();
    state
        .lines()
        .skip(1)
        .forEach(
            line ->
                digests.put(
                    URLDecoder.decode(line.substring(length), UTF_8), line.substring(0, length)));
    return digests;
  }

  /** The paths of the files at or below a folder, from that folder on. */
  List<String> pathsIn(String folder) {
    String start = root + folder;
    return all.stream()
        .map(FileTree.Entry::path)
        .filter(path -> path.startsWith(start + "/"))
        .map(path -> path.substring(start.length()))
        .toList();
  }
}
