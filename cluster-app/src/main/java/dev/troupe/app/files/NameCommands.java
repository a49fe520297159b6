package dev.troupe.app.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.options.Counting;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code gfs} and {@code fs} that look at names, or change them. */
public final class NameCommands {
  public static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  private NameCommands() {}

  @Command(name = "ls", description = "Lists folders and files.")
  public static final class Ls extends FileCommand {
    /** A longer listing is printed as it comes, so it need not show one moment. */
    private static final int MAX_HELD = 20_000;

    private static final class TooMany extends RuntimeException {
      private static final long serialVersionUID = 1;
    }

    @Parameters(
        paramLabel = "PATH",
        arity = "0..*",
        description = "Folders, or files (default: /, or with a login your home folder).")
    private List<String> paths = List.of("/");

    @Option(
        names = {"-r", "-R", "--recursive"},
        description = "Include folders and their contents.")
    private boolean recursive;

    private final ArrayNode entries = result.putArray("files");

    @Override
    boolean onlyReads() {
      return true;
    }

    @Override
    public void work(RemoteFiles files) throws IOException {
      List<ObjectNode> held = new ArrayList<>();
      try {
        files.atOneMoment(paths, () -> hold(files, held));
      } catch (TooMany e) {
        held.clear();
        visit(files, entry -> show(files, entry));
      } finally {
        held.forEach(entry -> show(files, entry)); // also those before a path that is missing
      }
    }

    private List<ObjectNode> hold(RemoteFiles files, List<ObjectNode> held) throws IOException {
      held.clear();
      visit(
          files,
          entry -> {
            if (held.size() == MAX_HELD) {
              throw new TooMany();
            }
            held.add(entry);
          });
      return held;
    }

    private void visit(RemoteFiles files, RemoteFiles.Visitor visitor) throws IOException {
      for (String path : expand(files, paths)) {
        visit(files, path, visitor);
      }
    }

    private void visit(RemoteFiles files, String path, RemoteFiles.Visitor visitor)
        throws IOException {
      files.list(
          path,
          entry -> {
            visitor.visit(entry);
            if (recursive && RemoteFiles.isFolder(entry)) {
              visit(files, entry.path("path").asText(), visitor);
            }
          });
    }

    private void show(RemoteFiles files, ObjectNode entry) {
      if (json()) {
        entries.add(entry);
      }
      String path = entry.path("path").asText();
      String modified = MINUTE.format(Instant.parse(entry.path("modified").asText()));
      say(
          "%s %,15d  %s  %s%s",
          files.firstColumns(entry),
          entry.path("length").asLong(),
          modified,
          path,
          entry.has("target") ? " -> " + entry.path("target").asText() : "");
    }
  }

  @Command(name = "stat", description = "Shows the details of files and folders.")
  public static final class Stat extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files or folders.")
    private List<String> paths;

    @Override
    boolean onlyReads() {
      return true;
    }

    @Override
    public void work(RemoteFiles files) throws IOException {
      for (String path : expand(files, paths)) {
        ObjectNode entry = files.stat(path);
        result.withArray("files").add(entry);
        entry.properties().forEach(it -> say("%-12s %s", it.getKey(), it.getValue().asText()));
        say("");
      }
    }
  }

  @Command(name = "mkdir", description = "Makes folders and their missing parents.")
  public static final class Mkdir extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "The folders.")
    private List<String> paths;

    @Option(
        names = {"-p", "--parents"},
        description = "Accepted out of habit: parents are always made.")
    boolean parents;

    @Override
    public void work(RemoteFiles files) throws IOException {
      for (String path : paths) {
        files.makeFolder(path);
        result.withArray("made").add(path);
      }
    }
  }

  @Command(name = "rm", description = "Deletes files, and with -r folders.")
  public static final class Rm extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files or folders to delete.")
    private List<String> paths;

    @Option(
        names = {"-r", "-R", "--recursive"},
        description = "Include folders and their contents.")
    private boolean recursive;

    @Option(
        names = {"-f", "--force"},
        description = "Ignore missing paths.")
    private boolean force;

    private final ArrayNode deleted = result.putArray("deleted");

    @Override
    public void work(RemoteFiles files) throws IOException {
      try (Counting progress = new Counting(err(), "deleted")) {
        List<String> checked = new ArrayList<>();
        for (String pattern : paths) {
          List<String> matches = files.matching(pattern, force);
          for (int at = 0; at < matches.size(); ) {
            at += takeFirst(files, matches.subList(at, matches.size()), checked, progress);
          }
        }
        delete(files, checked, progress);
      }
    }

    /** As in a shell, a stray dot must not take the whole home folder. */
    @Override
    String resolve(RemoteFiles files, String path) {
      String resolved = files.resolve(path);
      if (!resolved.equals(path) && isNameless(path)) {
        throw CommandFailure.usage(
            path + ": '.' and '..' cannot be deleted; if you mean " + resolved + ", name that");
      }
      return resolved;
    }

    /** Returns how many of the matches it has deleted, or has checked for later. */
    private int takeFirst(
        RemoteFiles files, List<String> matches, List<String> checked, Counting progress)
        throws IOException {
      int together = files.deleteTogether(matches);
      if (together > 0) {
        matches.subList(0, together).forEach(deleted::add);
        progress.show(deleted.size());
        return together;
      }
      check(files, matches.get(0));
      checked.add(matches.get(0));
      if (!files.isStrict()) {
        delete(files, checked, progress);
      }
      return 1;
    }

    private void check(RemoteFiles files, String path) throws IOException {
      if (files.isStrict() && isNameless(path)) {
        throw CommandFailure.usage(path + ": the root, '.' and '..' cannot be deleted");
      } else if (!recursive && files.isFolder(path, NOFOLLOW_LINKS)) {
        throw needsRecursive(path);
      }
    }

    public static CommandFailure needsRecursive(String folder) {
      return CommandFailure.usage(folder + " is a folder: -r deletes it with all that is in it");
    }

    private void delete(RemoteFiles files, List<String> checked, Counting progress)
        throws IOException {
      for (String path : checked) {
        files.delete(path, recursive, progress);
        deleted.add(path);
      }
      checked.clear();
    }
  }

  @Command(name = "mv", description = "Renames a file or folder, or moves several into a folder.")
  public static final class Mv extends FileCommand {
    @Parameters(
        paramLabel = "PATH",
        arity = "1..*",
        description = "Files or folders to move; the last one is the new path, or a folder.")
    private List<String> paths;

    @Option(
        names = {"-f", "--force"},
        description = "Replace an existing file at the new path.")
    private boolean force;

    @Override
    public void work(RemoteFiles files) throws IOException {
      List<String> sources = expand(files, sources(files, paths));
      String target = paths.get(paths.size() - 1);
      boolean intoFolder = (files.isStrict() && target.endsWith("/")) || files.isFolder(target);
      UnaryOperator<String> to = destinations(target, intoFolder, sources.size());
      if (files.isStrict() && sources.stream().map(to).distinct().count() < sources.size()) {
        throw CommandFailure.usage("two sources would have the same name in " + target);
      }
      for (String source : sources) {
        if (intoFolder && !files.isStrict() && isNamesake(source, target)) {
          throw CommandFailure.usage(
              "%s exists, and would get %s into it, whose rows jobs then read too. A job's --mode replace-folders replaces it; end the target with / to move it there anyway"
                  .formatted(target, name(source)));
        }
      }
      ObjectNode moved = result.putObject("moved");
      for (String source : sources) {
        moved.put(source, files.rename(source, to.apply(source), force));
      }
    }

    /** Whether both are the same day of a table, such as {@code day=1}. */
    private static boolean isNamesake(String source, String target) {
      return name(source).indexOf('=') > 0 && target.endsWith("/" + name(source));
    }
  }
}
