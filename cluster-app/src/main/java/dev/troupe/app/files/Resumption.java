package dev.troupe.app.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.DraftNames;
import dev.troupe.app.LocalNames;
import dev.troupe.app.files.RemoteFiles.Item;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.gfs.Upload;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out what an earlier run of the same {@code put} or {@code get} has done. */
record Resumption(RemoteFiles files, boolean put) {
  /**
   * Whether the earlier run made the target as the copy of a folder. The same command line means
   * "into the target" once that exists, so we look which of the two has only names of the source.
   *
   * @param force files are replaced, so a guess must not lead into a folder that may be another's
   */
  boolean hasMade(String target, String source, boolean force) throws IOException {
    String inner =
        FileCommand.inside(
            target,
            put ? LocalNames.text(LocalNames.path(source).toAbsolutePath().normalize()) : source);
    Optional<Set<String>> all = names(source, put);
    Optional<Set<String>> there = names(target, !put);
    if (all.isEmpty() || there.isEmpty() || target.endsWith("/") || inner.equals(target)) {
      return false;
    }
    boolean isCopy = all.get().containsAll(there.get());
    if ((isCopy && force && !there.get().isEmpty())
        || isCopy == names(inner, !put).filter(all.get()::containsAll).isPresent()) {
      throw CommandFailure.usage(
          "cannot tell where the copy is: add -T if it is %s, or write %s/ if it is %s"
              .formatted(target, target, inner));
    }
    return isCopy;
  }

  /** Whether the target may be a copy of the folder that has stopped: it has no other names. */
  boolean mayHaveBegun(String target, String source) throws IOException {
    Optional<Set<String>> all = names(source, put);
    return all.isPresent()
        && !target.endsWith("/")
        && names(target, !put).filter(all.get()::containsAll).isPresent();
  }

  /** Whether the copy has written a file already, and no file is in its way. */
  boolean hasBegun(List<Item> items, List<Boolean> whole) throws IOException {
    for (int i = 0; i < items.size(); i++) {
      if (!whole.get(i) && !items.get(i).folder() && files.find(items.get(i).to()).isPresent()) {
        return false;
      }
    }
    return whole.contains(true);
  }

  /** Returns the names in a folder without the drafts, or nothing if the path is no folder. */
  private Optional<Set<String>> names(String path, boolean local) throws IOException {
    Set<String> names = new HashSet<>();
    if (local ? !Files.isDirectory(LocalNames.path(path)) : !files.isFolder(path)) {
      return Optional.empty();
    } else if (local) {
      FileTrees.children(LocalNames.path(path))
          .forEach(file -> names.add(LocalNames.text(file.getFileName())));
    } else {
      files.list(path, entry -> names.add(FileCommand.name(entry.path("path").asText())));
    }
    names.removeIf(DraftNames::isDraft);
    return Optional.of(names);
  }

  /**
   * Compares the bytes. Length and time would miss a file that changed while it was copied, and GFS
   * keeps neither the source's time nor a checksum of a whole file.
   */
  boolean isWhole(Item item, Progress progress) throws IOException {
    if (item.folder() || item.from().equals(Upload.STANDARD)) {
      return false;
    }
    Path local = LocalNames.path(put ? item.from() : item.to());
    String remote = put ? item.to() : item.from();
    ObjectNode entry =
        (put || item.link() ? files.find(remote, NOFOLLOW_LINKS) : files.find(remote)).orElse(null);
    if (entry == null || RemoteFiles.isFolder(entry) || entry.has("target") != item.link()) {
      return false;
    } else if (item.link()) { // a copy of a link loses a final '/', and Path.of drops it too
      return Files.isSymbolicLink(local)
          && LocalNames.path(LocalNames.text(Files.readSymbolicLink(local)))
              .equals(LocalNames.path(entry.path("target").asText()));
    } else if (!Files.isRegularFile(local) || (!put && Files.isSymbolicLink(local))) {
      return false;
    }
    // The length of a file of records is not that of its records.
    boolean records = entry.path("kind").asText().equals("records");
    if (!records && entry.path("length").asLong() != Files.size(local)) {
      return false;
    }
    try (InputStream expected = Files.newInputStream(local)) {
      Comparison comparison = new Comparison(expected);
      files.read(remote, comparison, progress);
      return comparison.same && expected.read() < 0;
    }
  }

  private static final class Comparison extends OutputStream {
    private final InputStream expected;
    private boolean same = true;

    Comparison(InputStream expected) {
      this.expected = expected;
    }

    @Override
    public void write(int one) throws IOException {
      same &= expected.read() == (one & 0xff);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      byte[] next = new byte[length];
      int read = expected.readNBytes(next, 0, length);
      same &= Arrays.equals(next, 0, read, bytes, from, from + length);
    }
  }
}
