package dev.troupe.app.preview;

import dev.troupe.app.preview.ReaderProtocol.Answer;
import dev.troupe.app.preview.ReaderProtocol.Request;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.child.Frames;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** GFS as a {@link ReaderMain} sees it: through its node, and in the calling thread. */
final class NodeFiles implements FileTree, LogSource {
  /** One look at the page must not keep the master busy. */
  private static final int MAX_ENTRIES = 200_000;

  private final Frames.Writer<Request> requests;
  private final Frames.Reader<Answer> answers;
  private long entries;

  NodeFiles(Frames.Writer<Request> requests, Frames.Reader<Answer> answers) {
    this.requests = requests;
    this.answers = answers;
  }

  private synchronized Answer ask(Request request) throws IOException {
    requests.write(request);
    Answer answer = answers.read();
    entries += answer.entries().size();
    if (!answer.refusal().isEmpty()) {
      throw new InvalidJobException(answer.refusal());
    } else if (entries > MAX_ENTRIES) {
      throw new InvalidJobException(
          "it has more than " + MAX_ENTRIES + " files; open one of them, or use troupe gfs head");
    }
    return answer;
  }

  private static <T> CompletionStage<T> done(Callable<T> call) {
    try {
      return CompletableFuture.completedFuture(call.call());
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletionStage<Optional<Entry>> stat(String path) {
    return done(() -> ask(Request.of(ReaderProtocol.Kind.STAT, path)).entries().stream().findAny());
  }

  @Override
  public CompletionStage<List<Entry>> list(String path) {
    return done(
        () -> {
          List<Entry> all = new ArrayList<>();
          List<Entry> page;
          do {
            String after = all.isEmpty() ? "" : PreviewRules.name(all.get(all.size() - 1).path());
            page = ask(new Request(ReaderProtocol.Kind.LIST, path, after, 0, 0, 0)).entries();
            all.addAll(page);
          } while (page.size() == ReaderProtocol.PAGE);
          return all;
        });
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return FileWalk.inputs(this, paths);
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return stat(path).thenApply(Optional::isPresent);
  }

  @Override
  public CompletionStage<byte[]> read(Entry file) {
    return read(new Split(file.path(), 0, file.length(), file.length(), file.fileId()));
  }

  @Override
  public CompletionStage<byte[]> read(Split range) {
    return done(
        () -> {
          ByteArrayOutputStream all = new ByteArrayOutputStream(Math.toIntExact(range.length()));
          for (long at = range.start(); at < range.end(); at += ReaderProtocol.PIECE) {
            int length = (int) Math.min(ReaderProtocol.PIECE, range.end() - at);
            all.write(
                ask(new Request(
                        ReaderProtocol.Kind.READ, range.path(), "", range.fileId(), at, length))
                    .bytes());
          }
          return all.toByteArray();
        });
  }

  @Override
  public String absolute(String folder) {
    return folder;
  }
}
