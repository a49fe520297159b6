package dev.troupe.app.gfs.cli;

import static dev.troupe.app.gfs.GfsConnection.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.DraftNames;
import dev.troupe.app.files.CopyOptions;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.DeletionBatch;
import dev.troupe.app.gfs.Download;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.gfs.Upload;
import dev.troupe.app.gfs.UploadBatches;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.Counting;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.commit.CommitWatch;
import dev.troupe.mapreduce.storage.GfsTree;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** GFS for the file commands. */
record GfsFiles(
    GfsConnection connection, GfsGlob glob, int replication, long chunkSize, boolean forGood)
    implements RemoteFiles {

  GfsFiles(GfsConnection connection, int replication, long chunkSize, boolean forGood) {
    this(connection, new GfsGlob(connection.gfs()), replication, chunkSize, forGood);
  }

  @Override
  public <T> T atOneMoment(List<String> patterns, Check<T> check) throws IOException {
    CommitWatch watch = GfsTree.watch(connection.gfs(), patterns);
    for (int i = 0; i < CommitWatch.MAX_LOOKS; i++) {
      List<Long> before = await(watch.times());
      try {
        T seen = check.run();
        if (await(watch.times()).equals(before)) {
          return seen;
        }
      } catch (GfsException e) {
        if (e.why() != Refusal.NOT_FOUND || await(watch.times()).equals(before)) {
          throw e;
        }
      }
    }
    throw CommandFailure.failed(watch.tooFast().getMessage());
  }

  @Override
  public String resolve(String path) {
    return connection.resolve(path);
  }

  @Override
  public String defaultFolder() {
    return connection.defaultFolder();
  }

  @Override
  public List<String> matching(String pattern, boolean mayBeMissing) {
    return glob.expandOr(pattern, mayBeMissing);
  }

  @Override
  public Optional<ObjectNode> find(String path, LinkOption... links) {
    return glob.stat(path).map(GfsFiles::entry);
  }

  @Override
  public ObjectNode stat(String path) {
    return entry(await(connection.gfs().stat(path)));
  }

  @Override
  public void list(String path, Visitor visitor) throws IOException {
    for (FileStatus file : await(connection.gfs().list(path))) {
      visitor.visit(entry(file));
    }
  }

  private static ObjectNode entry(FileStatus file) {
    return Json.MAPPER
        .createObjectNode()
        .put("path", file.path())
        .put("kind", file.kind().name().toLowerCase(Locale.ROOT))
        .put("length", file.length())
        .put("chunks", file.chunks())
        .put("chunkSize", file.chunkSize())
        .put("replication", file.replication())
        .put("modified", Instant.ofEpochMilli(file.modifiedMillis()).toString());
  }

  @Override
  public String firstColumns(ObjectNode entry) {
    String replicas = RemoteFiles.isFolder(entry) ? "-" : entry.path("replication").asText();
    return "%-7s %2s".formatted(entry.path("kind").asText(), replicas);
  }

  @Override
  public void makeFolder(String path) {
    await(connection.gfs().mkdirs(path));
  }

  @Override
  public void delete(String path, boolean recursive, Counting progress) {
    await(
        forGood
            ? connection.gfs().deleteForGood(path, recursive)
            : connection.gfs().delete(path, recursive));
  }

  @Override
  public int deleteTogether(List<String> matches) {
    return new DeletionBatch(connection, glob, forGood).deleteFirst(matches);
  }

  @Override
  public String rename(String from, String to, boolean replace) {
    await(connection.gfs().rename(from, to, replace));
    return to;
  }

  @Override
  public void read(String path, OutputStream to, Progress progress) {
    new Download(connection).copy(glob.asMatched(path), to, progress);
  }

  @Override
  public Plan<?> put(List<String> sources, String target, CopyOptions options) throws IOException {
    Upload upload = new Upload(connection);
    WriteOptions write = new WriteOptions(options.force, replication, chunkSize);
    return new Plan<>(
        upload.plan(sources, target, options.recursive, options.targetIsCopy),
        step -> {
          String from = step.from().map(Path::toString).orElse(Upload.STANDARD);
          return new Item(from, step.to(), step.folder(), false, Upload.size(List.of(step)));
        },
        (steps, parallel, progress) ->
            new UploadBatches(connection, write, progress)
                .run(steps, parallel).stream().map(GfsFiles::entry));
  }

  @Override
  public Plan<?> get(List<String> sources, String target, CopyOptions options) throws IOException {
    Download download = new Download(connection);
    var all = download.plan(sources, target, options.recursive, options.targetIsCopy);
    if (options.resume) {
      DraftNames.deleteDrafts(
          all.stream()
              .filter(step -> step.from().kind() != FileKind.FOLDER)
              .map(Download.Step::to));
    }
    return new Plan<>(
        all,
        step -> {
          boolean folder = step.from().kind() == FileKind.FOLDER;
          return new Item(
              step.from().path(), step.to().toString(), folder, false, step.from().length());
        },
        (steps, parallel, progress) ->
            parallel
                .map(
                    steps,
                    step -> step.from().length(),
                    step -> {
                      download.run(step, options.force, progress);
                      progress.addFile(steps.size());
                      return step;
                    })
                .stream()
                .map(step -> entry(step.from()).put("file", step.to().toString())));
  }

  @Override
  public boolean isStrict() {
    return false;
  }

  /** The root command explains what this machine's disk refuses. */
  @Override
  public int explain(Exception failure) throws Exception {
    throw failure instanceof GfsException
        ? CommandFailure.failed(failure.getMessage(), failure)
        : failure;
  }

  @Override
  public void close() {
    connection.close();
  }
}
