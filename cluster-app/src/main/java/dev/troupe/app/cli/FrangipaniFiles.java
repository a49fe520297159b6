package dev.troupe.app.cli;

import static dev.troupe.app.gfs.Upload.STANDARD;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.DraftNames;
import dev.troupe.app.ExitCode;
import dev.troupe.app.frangipani.Copy;
import dev.troupe.app.frangipani.FileErrors;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.ops.Json;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.PatternSyntaxException;

/** Frangipani for the file commands. */
record FrangipaniFiles(FsConnection connection, boolean sparse) implements RemoteFiles {
  /** A listing asks for so many files at once, as each costs a lock and a read. */
  private static final int AHEAD = 256;

  @Override
  public List<String> matching(String pattern, boolean mayBeMissing) throws IOException {
    List<Path> found = FileTrees.matching(connection.path(pattern));
    if (found.isEmpty() && !mayBeMissing) {
      throw new NoSuchFileException(pattern);
    }
    return found.stream().map(Path::toString).toList();
  }

  @Override
  public Optional<ObjectNode> find(String text, LinkOption... links) throws IOException {
    Path path = connection.path(text);
    return FileTrees.find(path, links).isEmpty()
        ? Optional.empty()
        : Optional.of(entry(path, connection.client().await(client -> ask(path, links))));
  }

  @Override
  public ObjectNode stat(String text) throws IOException {
    Path path = connection.path(text);
    FileStatus file = connection.client().await(client -> ask(path, NOFOLLOW_LINKS));
    return entry(path, file)
        .put("created", file.created().toString())
        .put("changed", file.changed().toString())
        .put("accessed", file.accessed().toString())
        .put("inode", file.inode())
        .put("links", file.links())
        .put("uid", file.uid())
        .put("gid", file.gid());
  }

  @Override
  public void list(String text, Visitor visitor) throws IOException {
    Path top = connection.path(text);
    List<Path> all = FileTrees.isFolder(top) ? FileTrees.children(top) : List.of(top);
    Deque<CompletionStage<FileStatus>> asked = new ArrayDeque<>();
    Iterator<Path> toAsk = all.iterator();
    for (Path path : all) {
      while (toAsk.hasNext() && asked.size() < AHEAD) {
        asked.add(ask(toAsk.next(), NOFOLLOW_LINKS));
      }
      try {
        visitor.visit(entry(path, connection.client().await(client -> asked.remove())));
      } catch (FrangipaniException e) {
        if (e.reason() != FrangipaniException.Reason.NOT_FOUND) { // else deleted since the listing
          throw e;
        }
      }
    }
  }

  private CompletionStage<FileStatus> ask(Path path, LinkOption... links) {
    return connection.client().stat(path.toString(), links.length == 0);
  }

  private static ObjectNode entry(Path path, FileStatus file) throws IOException {
    boolean link = file.kind() == FileKind.SYMLINK;
    ObjectNode entry =
        Json.MAPPER
            .createObjectNode()
            .put("path", path.toString())
            .put("kind", link ? "link" : file.kind() == FileKind.FILE ? "file" : "folder")
            .put("length", file.size())
            .put("mode", String.format(Locale.ROOT, "%04o", file.mode()))
            .put("modified", file.modified().toString());
    return link ? entry.put("target", Files.readSymbolicLink(path).toString()) : entry;
  }

  @Override
  public String firstColumns(ObjectNode entry) {
    return "%-6s %s".formatted(entry.path("kind").asText(), entry.path("mode").asText());
  }

  @Override
  public void makeFolder(String path) throws IOException {
    FileTrees.makeFolder(connection.path(path));
  }

  /** Tries first: a look at each file would fetch its lock twice, shared and then exclusive. */
  @Override
  public void delete(String text, boolean recursive, Counting progress) throws IOException {
    Path path = connection.path(text);
    try {
      Files.deleteIfExists(path);
    } catch (DirectoryNotEmptyException e) {
      if (!recursive) {
        throw NameCommands.Rm.needsRecursive(text);
      }
      for (Path child : FileTrees.children(path)) {
        delete(child.toString(), true, progress);
      }
      Files.deleteIfExists(path);
    }
    progress.addOne();
  }

  @Override
  public String rename(String from, String to, boolean replace) throws IOException {
    FileTrees.rename(connection.path(from), connection.path(to), replace);
    return connection.path(to).toString();
  }

  @Override
  public void read(String path, OutputStream to, Progress progress) throws IOException {
    try (InputStream in = Files.newInputStream(connection.path(path))) {
      long size = Files.size(connection.path(path));
      byte[] buffer = new byte[(int) Math.min(size + 1, FrangipaniClient.MOST_BYTES)];
      for (int read; (read = in.read(buffer)) >= 0; progress.add(read)) {
        to.write(buffer, 0, read);
      }
    }
  }

  @Override
  public Plan<?> put(List<String> sources, String target, CopyOptions options) throws IOException {
    return plan(sources, Path::of, target, connection::path, options);
  }

  @Override
  public Plan<?> get(List<String> sources, String target, CopyOptions options) throws IOException {
    return plan(sources, connection::path, target, Path::of, options);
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
    Copy all = new Copy(connection, new Copy.Options(options.recursive, true, sparse));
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
    Copy rest = new Copy(connection, new Copy.Options(options.recursive, options.force, sparse));
    return new Plan<>(
        all.steps(),
        FrangipaniFiles::item,
        (steps, parallel, progress) -> {
          rest.run(steps, parallel, progress);
          return steps.stream()
              .map(FrangipaniFiles::item)
              .map(it -> Json.MAPPER.createObjectNode().put("from", it.from()).put("to", it.to()))
              .toList();
        });
  }

  private static Item item(Copy.Step step) {
    String from = step.from().map(Path::toString).orElse(STANDARD);
    boolean folder = step.kind() == FileKind.DIRECTORY;
    return new Item(
        from, step.to().toString(), folder, step.kind() == FileKind.SYMLINK, step.bytes());
  }

  @Override
  public boolean isStrict() {
    return true;
  }

  @Override
  public int explain(Exception failure) throws Exception {
    if (connection.isAborted() || "Broken pipe".equals(failure.getMessage())) {
      return ExitCode.FAILED; // the user has had enough, or the reader, as in `fs cat /f | head`
    } else if (failure instanceof UncheckedIOException wrapped) {
      return explain(wrapped.getCause());
    } else if (failure instanceof IOException io) {
      throw new CommandFailure(ExitCode.FAILED, FileErrors.message(io), io);
    } else if (failure instanceof FrangipaniException) {
      throw new CommandFailure(ExitCode.FAILED, failure.getMessage(), failure);
    } else if (failure instanceof InvalidPathException) {
      throw CommandFailure.usage(failure.getMessage());
    } else if (failure instanceof PatternSyntaxException pattern) {
      throw CommandFailure.usage("not a pattern: " + pattern.getDescription());
    }
    throw failure;
  }

  @Override
  public void close() {
    connection.close();
  }
}
