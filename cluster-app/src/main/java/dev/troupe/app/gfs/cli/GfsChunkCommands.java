package dev.troupe.app.gfs.cli;

import static dev.troupe.app.gfs.cli.GfsAdminCommands.connection;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.gfs.PlainAppend;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.gfs.RecordSource;
import dev.troupe.app.json.Json;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that only GFS has. */
final class GfsChunkCommands {
  private GfsChunkCommands() {}

  @Command(
      name = "append",
      description = {
        "Appends records to a file of records, or bytes to a plain file.",
        "Many writers may append records at once. A plain file takes one writer at a time, "
            + "and gets all of its bytes or none."
      })
  static final class Append extends FileCommand {
    @Parameters(
        paramLabel = "FILE",
        arity = "1..*",
        description =
            "Files of one record each, or - for standard input; the last one is the path in GFS.")
    private List<String> paths;

    @Option(names = "--lines", description = "Each line is a record, its end included.")
    private boolean lines;

    @Option(names = "--plain", description = "Make a plain file if the path is missing.")
    private boolean plain;

    @Override
    public void work(RemoteFiles files) {
      List<String> sources = sources(files, paths);
      if (plain && lines) {
        throw CommandFailure.usage(
            "--lines makes records, and a plain file has none; leave out --lines or --plain");
      }
      String path = paths.get(paths.size() - 1);
      Optional<FileKind> kind =
          new GfsGlob(connection(files).gfs()).stat(path).map(FileStatus::kind);
      result.put("path", path);
      try (Progress progress = new Progress(err(), 0)) {
        if (plain || (!lines && kind.equals(Optional.of(FileKind.PLAIN)))) {
          PlainAppend append = new PlainAppend(connection(files), path);
          if (kind.isEmpty()) {
            append.create();
          }
          result.put("length", append.run(sources, progress).length());
        } else {
          RecordSource records = new RecordSource(connection(files), lines);
          long count = 0;
          for (String file : sources) {
            count += records.append(file, path, progress);
          }
          result.put("records", count);
        }
        summarize(progress);
      }
    }
  }

  @Command(
      name = "locations",
      description = {
        "Shows which nodes hold the chunks of files.",
        "On a node with several disks, the chunk's file may be in any of its folders."
      })
  static final class Locations extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files.")
    private List<String> paths;

    @Override
    public void work(RemoteFiles files) throws IOException {
      for (String path : expand(files, paths)) {
        List<FileChunk> chunks = GfsConnection.await(connection(files).gfs().locations(path));
        result
            .withArray("files")
            .addObject()
            .put("path", path)
            .set("chunks", Json.MAPPER.valueToTree(chunks));
        say("%s", path);
        for (FileChunk chunk : chunks) {
          String nodes = chunk.nodes().isEmpty() ? "nobody" : String.join(", ", chunk.nodes());
          say(
              "%6d %,15d bytes on %s, in gfs/%s.chunk%s",
              chunk.index(),
              chunk.length(),
              nodes,
              chunk.handle(),
              chunk.start() == 0 ? "" : " from byte " + chunk.start());
        }
      }
    }
  }
}
