package dev.troupe.app.gfs.cli;

import static dev.troupe.app.gfs.GfsConnection.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.TextTable;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.options.Counting;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsSettings;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.stream.javadsl.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of GFS about the space that files take. */
final class GfsNameCommands {
  private static final int PAGE = 500;

  private GfsNameCommands() {}

  /** Gives what is in a folder page by page, so that memory stays flat. */
  private static void pages(Gfs gfs, String folder, Consumer<List<FileStatus>> visitor) {
    for (String after = ""; after != null; ) {
      List<FileStatus> page = await(gfs.list(folder, after, PAGE));
      visitor.accept(page);
      after = page.size() < PAGE ? null : FileCommand.name(page.get(PAGE - 1).path());
    }
  }

  @Command(
      name = "du",
      description = "Shows how many bytes and files there are in each file and folder of a folder.")
  static final class Du extends FileCommand {
    @Parameters(
        paramLabel = "PATH",
        arity = "0..*",
        description = "Folders, or files (default: /, or with a login your home folder).")
    private List<String> paths = List.of("/");

    @Option(
        names = {"-s", "--summarize"},
        description = "Show only the total of each path.")
    private boolean summarize;

    private final ArrayNode rows = result.putArray("files");

    @Override
    public void work(RemoteFiles files) throws IOException {
      Gfs gfs = ((GfsFiles) files).connection().gfs();
      List<FileStatus> all =
          expand(files, paths).stream().map(path -> await(gfs.stat(path))).toList();
      say("%19s %19s %11s %9s  %s", "BYTES", "WITH REPLICAS", "FILES", "FOLDERS", "PATH");
      for (FileStatus top : all) {
        if (!summarize && top.kind() == FileKind.FOLDER) {
          pages(gfs, top.path(), page -> page.forEach(file -> show(gfs, file)));
        }
        show(gfs, top);
      }
    }

    private void show(Gfs gfs, FileStatus file) {
      ContentSummary sum =
          file.kind() == FileKind.FOLDER
              ? await(gfs.contentSummary(file.path()))
              : new ContentSummary(1, 0, file.length(), file.length() * file.replication());
      if (json()) {
        rows.addObject()
            .put("path", file.path())
            .put("length", sum.length())
            .put("replicatedLength", sum.replicatedLength())
            .put("files", sum.files())
            .put("folders", sum.folders());
      }
      say(
          "%,19d %,19d %,11d %,9d  %s",
          sum.length(), sum.replicatedLength(), sum.files(), sum.folders(), file.path());
    }
  }

  @Command(
      name = "set-replication",
      description =
          "Sets how many replicas files have. The master adds or removes them afterwards.")
  static final class SetReplication extends FileCommand {
    private static final int AT_ONCE = 64;

    @Parameters(index = "0", paramLabel = "N", description = "Replicas of each chunk, 1 to 16.")
    private int replication;

    @Parameters(
        index = "1..*",
        paramLabel = "PATH",
        arity = "1..*",
        description = "Files or folders.")
    private List<String> paths;

    @Option(
        names = {"-r", "-R", "--recursive"},
        description = "Include the files in folders.")
    private boolean recursive;

    private long seen;
    private long changed;

    @Override
    public void work(RemoteFiles files) throws IOException {
      if (replication < 1 || replication > GfsSettings.MOST_REPLICAS) {
        throw CommandFailure.usage(
            "a file has from 1 to %s replicas, not %s"
                .formatted(GfsSettings.MOST_REPLICAS, replication));
      }
      GfsConnection connection = ((GfsFiles) files).connection();
      List<FileStatus> all =
          expand(files, paths).stream().map(path -> await(connection.gfs().stat(path))).toList();
      for (FileStatus top : all) {
        if (top.kind() == FileKind.FOLDER && !recursive) {
          throw CommandFailure.usage(top.path() + " is a folder: -r sets all files in it");
        }
      }
      try (Counting progress = new Counting(err(), "files")) {
        set(connection, all, progress);
      }
      result.put("replication", replication).put("files", seen).put("changed", changed);
      say(
          "changed %,d of %s to replication %d",
          changed, TextTable.count(seen, "file"), replication);
    }

    private void set(GfsConnection connection, List<FileStatus> some, Counting progress) {
      Gfs gfs = connection.gfs();
      List<FileStatus> files =
          some.stream().filter(file -> file.kind() != FileKind.FOLDER).toList();
      List<FileStatus> others =
          files.stream().filter(file -> file.replication() != replication).toList();
      await(
          Source.from(others)
              .mapAsyncUnordered(AT_ONCE, file -> gfs.setReplication(file.path(), replication))
              .run(connection.system()));
      seen += files.size();
      changed += others.size();
      progress.show(seen);
      for (FileStatus folder : some) {
        if (folder.kind() == FileKind.FOLDER) {
          pages(gfs, folder.path(), page -> set(connection, page, progress));
        }
      }
    }
  }
}
