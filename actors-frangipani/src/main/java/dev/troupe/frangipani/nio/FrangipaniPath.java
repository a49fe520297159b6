package dev.troupe.frangipani.nio;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.NameBytes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A path as on Unix. The working directory is the root. */
final class FrangipaniPath implements Path {
  private final FrangipaniFileSystem fileSystem;

  /** No slash follows another, and only the root ends in one. The workstation takes it as it is. */
  private final String text;

  private FrangipaniPath(FrangipaniFileSystem fileSystem, String text) {
    this.fileSystem = fileSystem;
    this.text = text;
  }

  static FrangipaniPath parse(FrangipaniFileSystem fileSystem, String input) {
    if (input.indexOf('\0') >= 0) {
      throw new InvalidPathException(input, "a path cannot contain NUL", input.indexOf('\0'));
    }
    String text = input.contains("//") ? input.replaceAll("/+", "/") : input;
    return new FrangipaniPath(
        fileSystem,
        text.length() > 1 && text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
  }

  static FrangipaniPath from(Path path) {
    if (Objects.requireNonNull(path) instanceof FrangipaniPath ours) {
      return ours;
    }
    throw new ProviderMismatchException(path + " is not a path of Frangipani");
  }

  /** Waits for a call about this path, which its exception names. */
  <T> T call(Function<FrangipaniClient, CompletionStage<T>> call) throws IOException {
    return call(null, call);
  }

  <T> T call(Path target, Function<FrangipaniClient, CompletionStage<T>> call) throws IOException {
    fileSystem.requireOpen();
    try {
      return fileSystem.client().await(call);
    } catch (FrangipaniException e) {
      throw Failures.of(e, this, target);
    }
  }

  FileStatus stat(boolean followLink) throws IOException {
    return call(client -> client.stat(absolute(), followLink));
  }

  /** Does not follow a link. */
  Optional<FileStatus> statIfExists() throws IOException {
    try {
      return Optional.of(stat(false));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  FrangipaniPath readLink() throws IOException {
    return parse(fileSystem, call(client -> client.readLink(absolute())));
  }

  boolean sharesFileSystem(FrangipaniPath other) {
    return fileSystem.equals(other.fileSystem);
  }

  /** Two mounts may show one volume. The time of creation tells their files from another's. */
  boolean isSameFile(FileStatus status, FrangipaniPath other, FileStatus others) {
    return InodeAttributes.Key.of(status).equals(InodeAttributes.Key.of(others))
        && (sharesFileSystem(other)
            || (!fileSystem.isReadOnly()
                && !other.fileSystem.isReadOnly()
                && status.created().equals(others.created())));
  }

  String absolute() {
    return isAbsolute() ? text : "/" + text;
  }

  private FrangipaniPath with(String other) {
    return new FrangipaniPath(fileSystem, other);
  }

  /** The root has none, the empty path an empty one. */
  private List<String> names() {
    return text.equals("/")
        ? List.of()
        : Arrays.asList(text.substring(isAbsolute() ? 1 : 0).split("/", -1));
  }

  private List<String> normalNames() {
    Deque<String> kept = new ArrayDeque<>();
    for (String name : names()) {
      boolean up = name.equals("..");
      if (up && (isAbsolute() || (!kept.isEmpty() && !kept.getLast().equals("..")))) {
        kept.pollLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        kept.add(name);
      }
    }
    return List.copyOf(kept);
  }

  @Override
  public FrangipaniFileSystem getFileSystem() {
    return fileSystem;
  }

  @Override
  public boolean isAbsolute() {
    return text.startsWith("/");
  }

  @Override
  public Path getRoot() {
    return isAbsolute() ? fileSystem.root() : null;
  }

  @Override
  public Path getFileName() {
    return text.equals("/") ? null : with(text.substring(text.lastIndexOf('/') + 1));
  }

  @Override
  public FrangipaniPath getParent() {
    int slash = text.lastIndexOf('/');
    return slash < 0 || text.equals("/") ? null : with(text.substring(0, Math.max(1, slash)));
  }

  @Override
  public int getNameCount() {
    return names().size();
  }

  @Override
  public Path getName(int index) {
    return subpath(index, index + 1);
  }

  @Override
  public Iterator<Path> iterator() {
    return names().stream().<Path>map(this::with).iterator();
  }

  @Override
  public Path subpath(int from, int to) {
    List<String> names = names();
    if (from < 0 || to <= from || to > names.size()) {
      throw new IllegalArgumentException(text + " has no names from " + from + " to " + to);
    }
    return with(String.join("/", names.subList(from, to)));
  }

  @Override
  public boolean startsWith(Path other) {
    return other.getFileSystem().equals(fileSystem)
        && other.isAbsolute() == isAbsolute()
        && (other.equals(fileSystem.root()) || (text + "/").startsWith(other + "/"));
  }

  @Override
  public boolean endsWith(Path other) {
    return other.equals(this)
        || (other.getFileSystem().equals(fileSystem)
            && !other.toString().isEmpty()
            && text.endsWith("/" + other));
  }

  @Override
  public FrangipaniPath normalize() {
    return text.startsWith(".") || text.contains("/.")
        ? with((isAbsolute() ? "/" : "") + String.join("/", normalNames()))
        : this;
  }

  @Override
  public FrangipaniPath resolve(Path other) {
    String more = from(other).text;
    if (other.isAbsolute() || text.isEmpty()) {
      return with(more);
    }
    return more.isEmpty() ? this : with(text.equals("/") ? "/" + more : text + "/" + more);
  }

  @Override
  public FrangipaniPath resolve(String other) {
    return resolve(parse(fileSystem, other));
  }

  @Override
  public Path relativize(Path other) {
    List<String> there = from(other).normalNames();
    if (other.isAbsolute() != isAbsolute()) {
      throw new IllegalArgumentException("only one of " + text + " and " + other + " is absolute");
    } else if (text.isEmpty()) {
      return other;
    }
    List<String> here = normalNames();
    int common = 0;
    while (common < Math.min(here.size(), there.size())
        && here.get(common).equals(there.get(common))) {
      common++;
    }
    if (here.lastIndexOf("..") >= common) {
      throw new IllegalArgumentException("no relative path leads from " + text + " to " + other);
    }
    List<String> way = new ArrayList<>(Collections.nCopies(here.size() - common, ".."));
    way.addAll(there.subList(common, there.size()));
    return with(String.join("/", way));
  }

  /** Asks no server, so a directory's URI does not end in a slash. */
  @Override
  public URI toUri() {
    // URI's own quoting would normalize Unicode, and so name another file.
    return URI.create(fileSystem + NameBytes.toUriPath(absolute()));
  }

  @Override
  public FrangipaniPath toAbsolutePath() {
    return isAbsolute() ? this : with(absolute());
  }

  @Override
  public Path toRealPath(LinkOption... options) throws IOException {
    return RealPaths.of(this, !List.of(options).contains(NOFOLLOW_LINKS));
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] kinds, WatchEvent.Modifier... modifiers)
      throws IOException {
    if (!(Objects.requireNonNull(watcher) instanceof PollingWatchService ours)) {
      throw new ProviderMismatchException("not a watch service of Frangipani");
    } else if (modifiers.length > 0) {
      throw new UnsupportedOperationException("unknown modifier " + modifiers[0].name());
    }
    return ours.register(this, List.of(kinds));
  }

  @Override
  public int compareTo(Path other) {
    FrangipaniPath that = (FrangipaniPath) other;
    return sharesFileSystem(that)
        ? text.compareTo(that.text)
        : fileSystem.authority().compareTo(that.fileSystem.authority());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FrangipaniPath that && sharesFileSystem(that) && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
