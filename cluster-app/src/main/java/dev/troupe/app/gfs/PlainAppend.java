package dev.troupe.app.gfs;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Appends files of this machine to a plain file of GFS, all at once. */
public record PlainAppend(GfsConnection connection, String path) {

  /** Makes the file, empty, unless another writer was first. */
  public void create() {
    try {
      GfsConnection.await(
          Source.<ByteString>empty()
              .runWith(connection.gfs().write(path, WriteOptions.create()), connection.system()));
    } catch (GfsException e) {
      if (e.why() != Refusal.ALREADY_EXISTS) {
        throw e;
      }
    }
  }

  /**
   * Appends the bytes of these local files.
   *
   * @param files names, or {@link Upload#STANDARD}
   */
  public FileStatus run(List<String> files, Progress progress) {
    return GfsConnection.await(
        Source.from(files)
            .map(file -> Optional.of(file).filter(it -> !it.equals(Upload.STANDARD)).map(Path::of))
            .flatMapConcat(Upload::source)
            .map(
                bytes -> {
                  progress.add(bytes.size());
                  return bytes;
                })
            .runWith(connection.gfs().appendTo(path), connection.system()));
  }
}
