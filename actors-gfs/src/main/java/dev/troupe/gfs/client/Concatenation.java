package dev.troupe.gfs.client;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * {@link Gfs#concat}. All chunks of a file but the last are full, so the sources' chunks cannot
 * become the target's: their bytes are copied.
 */
public record Concatenation(Gfs gfs, ActorSystem<?> system) {

  public CompletionStage<FileStatus> run(String target, List<String> sources) {
    return Source.from(Stream.concat(Stream.of(target), sources.stream()).toList())
        .mapAsync(1, gfs::stat)
        .runWith(Sink.seq(), system)
        .thenCompose(
            files -> {
              check(target, files);
              return join(files.get(0), files.subList(1, files.size()));
            });
  }

  private static void check(String target, List<FileStatus> files) {
    for (FileStatus file : files) {
      if (file.kind() != FileKind.PLAIN) {
        throw Rules.notOfKind(file.path(), file.kind());
      }
    }
    if (files.size() == 1) {
      throw new GfsException(Refusal.BAD_REQUEST, target, "no file is named to be appended");
    }
    if (files.stream().map(FileStatus::fileId).distinct().count() < files.size()) {
      throw new GfsException(Refusal.BAD_REQUEST, target, "a file is named twice");
    }
  }

  private CompletionStage<FileStatus> join(FileStatus target, List<FileStatus> sources) {
    return Source.from(sources)
        .flatMapConcat(source -> gfs.read(source, 0, source.length()))
        .runWith(gfs.appendTo(target), system)
        .thenCompose(
            joined ->
                Source.from(sources)
                    .mapAsync(1, source -> gfs.delete(source.path(), false))
                    .run(system)
                    .thenApply(done -> joined));
  }
}
