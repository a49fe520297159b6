package dev.troupe.app.frangipani.cli;

import static dev.troupe.app.gfs.Upload.STANDARD;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.DraftNames;
import dev.troupe.app.ExitCode;
import dev.troupe.app.LocalNames;
import dev.troupe.app.files.CopyOptions;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.NameCommands;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.frangipani.Copy;
import dev.troupe.app.frangipani.Entries;
import dev.troupe.app.frangipani.FileErrors;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.frangipani.SocketWorkstation;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.Counting;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import org.apache.pekko.util.ByteString;

/**
 * Frangipani for the file commands. A command that only reads asks a node's workstation, and mounts
 * its own at the first call which that does not answer.
 */
final class FrangipaniFiles implements RemoteFiles {
  private final Optional<SocketWorkstation> borrowed;
  private final Supplier<FsConnection> mount;
  private final boolean sparse;
  private Consumer<String> deletedFolders = path -> {};

  /** Null until it is needed. */
  private FsConnection own;

  private interface Question<T> {
    Optional<T> to(SocketWorkstation node) throws IOException;
  }

  FrangipaniFiles(
      Optional<SocketWorkstation> borrowed, Supplier<FsConnection> mount, boolean sparse) {
    this.borrowed = borrowed;
    this.mount = mount;
    this.sparse = sparse;
    this.own = borrowed.isPresent() ? null : mount.get();
  }

  FsConnection connection() {
    if (own == null) {
      borrowed.ifPresent(SocketWorkstation::close);
      own = mount.get();
    }
    return own;
  }

  private Path path(String text) {
    return connection().path(text);
  }

  private Entries entries() {
    return new Entries(connection().client());
  }

  private <T> Optional<T> ask(Question<T> question) throws IOException {
    return own == null ? question.to(borrowed.orElseThrow()) : Optional.empty();
  }

  @Override
  public List<String> matching(String pattern, boolean mayBeMissing) throws IOException {
    Optional<List<ObjectNode>> named =
        pattern.isEmpty() ? Optional.empty() : ask(node -> node.find(pattern));
    List<String> found =
        named.isPresent() && !(named.get().isEmpty() && FileTrees.isPattern(pattern))
            ? named.get().stream().map(entry -> entry.path("path").asText()).toList()
            : FileTrees.matching(path(pattern)).stream().map(Path::toString).toList();
    if (found.isEmpty() && !mayBeMissing) {
      throw new NoSuchFileException(pattern);
    }
    return found;
  }

  @Override
  public Optional<ObjectNode> find(String text, LinkOption... links) throws IOException {
    return entries().find(path(text), links);
  }

  @Override
  public ObjectNode stat(String text) throws IOException {
    Optional<ObjectNode> entry = ask(node -> node.stat(text));
    return entry.isPresent() ? entry.get() : entries().stat(path(text));
  }

  @Override
  public void list(String text, Visitor visitor) throws IOException {
    Optional<List<ObjectNode>> all = ask(node -> node.list(text));
    if (all.isEmpty()) {
      entries().list(path(text), visitor::visit);
      return;
    }
    for (ObjectNode entry : all.get()) {
      visitor.visit(entry);
    }
  }

  @Override
  public String firstColumns(ObjectNode entry) {
    return "%-6s %s".formatted(entry.path("kind").asText(), entry.path("mode").asText());
  }

  @Override
  public void makeFolder(String path) throws IOException {
    FileTrees.makeFolder(path(path));
  }

  /** Tries first: a look at each file would fetch its lock twice, shared and then exclusive. */
  /** No node sees what a workstation deletes, so the command tells the audit log. */
  FrangipaniFiles tellingOfDeletedFolders(Consumer<String> listener) {
    deletedFolders = listener;
    return this;
  }

  @Override
  public void delete(String text, boolean recursive, Counting progress) throws IOException {
    if (Files.isDirectory(path(text), LinkOption.NOFOLLOW_LINKS) && recursive) {
      deletedFolders.accept(path(text).toAbsolutePath().toString());
    }
    deleteTree(text, recursive, progress);
  }

  private void deleteTree(String text, boolean recursive, Counting progress) throws IOException {
    Path path = path(text);
    try {
      Files.deleteIfExists(path);
    } catch (DirectoryNotEmptyException e) {
      if (!recursive) {
        throw NameCommands.Rm.needsRecursive(text);
      }
      for (Path child : FileTrees.children(path)) {
        deleteTree(child.toString(), true, progress);
      }
      Files.deleteIfExists(path);
    }
    progress.addOne();
  }

  @Override
  public String rename(String from, String to, boolean replace) throws IOException {
    FileTrees.rename(path(from), path(to), replace);
    return path(to).toString();
  }

  @Override
  public void read(String path, OutputStream to, Progress progress) throws IOException {
    Optional<ByteString> small = ask(node -> node.read(path));
    if (small.isPresent()) {
      to.write(small.get().toArrayUnsafe());
      progress.add(small.get().size());
      return;
    }
    try (InputStream in = Files.newInputStream(path(path))) {
      long size = Files.size(path(path));
      byte[] buffer = new byte[(int) Math.min(size + 1, FrangipaniClient.MOST_BYTES)];
      for (int read; (read = in.read(buffer)) >= 0; progress.add(read)) {
        to.write(buffer, 0, read);
      }
    }
  }

  @Override
  public Plan<?> put(List<String> sources, String target, CopyOptions options) throws IOException {
    return plan(sources, LocalNames::path, target, this::path, options);
  }

  @Override
  public Plan<?> get(List<String> sources, String target, CopyOptions options) throws IOException {
    return plan(sources, this::path, target, LocalNames::path, options);
  }

  private Plan<?> plan(
      List<String> sources,
      Function<String, Path> from,
      String target,
      Function<String, Path> to,
      CopyOptions options)
      throws IOException {
    boolean intoFolder =
        !options.targetIsCopy && (target.endsWith("/") || FileTrees.isFolder(to.apply(target)));
    var destination = FileCommand.destinations(target, intoFolder, sources.size()).andThen(to);
    // An existing file may turn out to be whole, so only the copy of the rest refuses it.
    Copy all = new Copy(connection(), new Copy.Options(options.recursive, true, sparse));
    for (String source : sources) {
      if (!source.equals(STANDARD)) {
        all.add(from.apply(source), destination.apply(source));
      } else if (target.endsWith("/")) {
        throw CommandFailure.usage("standard input needs the path of a file, not " + target);
      } else {
        all.addInput(to.apply(target));
      }
    }
    if (options.resume) {
      DraftNames.deleteDrafts(
          all.steps().stream()
              .filter(step -> step.kind() != FileKind.DIRECTORY)
              .map(Copy.Step::to));
    }
    Copy rest = new Copy(connection(), new Copy.Options(options.recursive, options.force, sparse));
    return new Plan<>(
        all.steps(),
        FrangipaniFiles::item,
        (steps, parallel, progress) -> {
          all.sockets()
              .forEach(
                  socket ->
                      progress.note(LocalNames.text(socket) + " is a socket, and is left out"));
          rest.run(steps, parallel, progress);
          return steps.stream()
              .map(FrangipaniFiles::item)
              .map(it -> Json.MAPPER.createObjectNode().put("from", it.from()).put("to", it.to()));
        });
  }

  private static Item item(Copy.Step step) {
    String from = step.from().map(LocalNames::text).orElse(STANDARD);
    boolean folder = step.kind() == FileKind.DIRECTORY;
    return new Item(
        from, LocalNames.text(step.to()), folder, step.kind() == FileKind.SYMLINK, step.bytes());
  }

  @Override
  public boolean isStrict() {
    return true;
  }

  @Override
  public int explain(Exception failure) throws Exception {
    if ((own != null && own.isAborted()) || "Broken pipe".equals(failure.getMessage())) {
      return ExitCode.FAILED; // the user has had enough, or the reader, as in `fs cat /f | head`
    } else if (failure instanceof UncheckedIOException wrapped) {
      return explain(wrapped.getCause());
    } else if (failure instanceof IOException io) {
      throw CommandFailure.failed(FileErrors.message(io), io);
    } else if (failure instanceof FrangipaniException) {
      throw CommandFailure.failed(failure.getMessage(), failure);
    } else if (failure instanceof InvalidPathException) {
      throw CommandFailure.usage(failure.getMessage());
    } else if (failure instanceof PatternSyntaxException pattern) {
      throw CommandFailure.usage("not a pattern: " + pattern.getDescription());
    }
    throw failure;
  }

  @Override
  public void close() {
    borrowed.ifPresent(SocketWorkstation::close);
    if (own != null) {
      own.close();
    }
  }
}
