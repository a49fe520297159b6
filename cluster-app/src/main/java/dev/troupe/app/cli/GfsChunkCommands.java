package dev.troupe.app.cli;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.gfs.RecordSource;
import dev.troupe.app.ops.Json;
import dev.troupe.gfs.FileChunk;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that only GFS has. */
final class GfsChunkCommands {
  private GfsChunkCommands() {}

  private static GfsConnection connection(RemoteFiles files) {
    return ((GfsFiles) files).connection();
  }

  @Command(
      name = "append",
      description = "Appends records to a file; many writers may do so at once.")
  static final class Append extends FileCommand {
    @Parameters(
        paramLabel = "FILE",
        arity = "1..*",
        description =
            "Files of one record each, or - for standard input; the last one is the path in GFS.")
    private List<String> paths;

    @Option(names = "--lines", description = "Each line is a record, its end included.")
    private boolean lines;

    @Override
    void work(RemoteFiles files) {
      String path = paths.get(paths.size() - 1);
      RecordSource records = new RecordSource(connection(files), lines);
      try (Progress progress = new Progress(err(), 0)) {
        long count = 0;
        for (String file : sources(files, paths)) {
          count += records.append(file, path, progress);
        }
        summarize(progress);
        result.put("path", path).put("records", count);
      }
    }
  }

  @Command(name = "locations", description = "Shows which nodes hold the chunks of files.")
  static final class Locations extends FileCommand {
    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Files.")
    private List<String> paths;

    @Override
    void work(RemoteFiles files) throws IOException {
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
              "%6d %,15d bytes on %s, in gfs/%s.chunk",
              chunk.index(), chunk.length(), nodes, chunk.handle());
        }
      }
    }
  }
}
