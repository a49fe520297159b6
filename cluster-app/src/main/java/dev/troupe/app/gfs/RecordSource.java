package dev.troupe.app.gfs;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.RecordFormat;
import dev.troupe.gfs.Refusal;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.FramingTruncation;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.scaladsl.Framing.FramingException;
import org.apache.pekko.util.ByteString;

/** Appends what is in files of this machine to a file of records. */
public final class RecordSource {

  /** Records under way at once; the client puts those that wait together. */
  private static final int AT_ONCE = 256;

  private static final ByteString NEWLINE = ByteString.fromString("\n");

  private final GfsConnection connection;
  private final boolean lines;

  /**
   * @param lines whether each line is a record, and not each file
   */
  public RecordSource(GfsConnection connection, boolean lines) {
    this.connection = connection;
    this.lines = lines;
  }

  /** Appends a file, or standard input; tells how many records that were. */
  public long append(String file, String path, Progress progress) {
    Optional<Path> from =
        file.equals(Upload.STANDARD) ? Optional.empty() : Optional.of(Path.of(file));
    Source<ByteString, ?> bytes = Upload.source(from);
    return GfsConnection.await(
        (lines ? lines(bytes, file) : whole(bytes, file))
            .mapAsync(
                AT_ONCE,
                record ->
                    connection
                        .gfs()
                        .append(path, record)
                        .thenApply(
                            done -> {
                              progress.add(record.size());
                              return 1L;
                            }))
            .runWith(Sink.fold(0L, Long::sum), connection.system()));
  }

  private static Source<ByteString, ?> lines(Source<ByteString, ?> bytes, String file) {
    return bytes
        .via(Framing.delimiter(NEWLINE, RecordFormat.MAX - 1, FramingTruncation.ALLOW))
        .mapError(FramingException.class, tooLong -> tooLarge(file, "has a line that"))
        .map(line -> line.concat(NEWLINE));
  }

  private static Source<ByteString, ?> whole(Source<ByteString, ?> bytes, String file) {
    return bytes.fold(
        ByteString.emptyByteString(),
        (record, more) -> {
          if (record.size() + more.size() > RecordFormat.MAX) {
            throw tooLarge(file, "");
          }
          return record.concat(more);
        });
  }

  private static GfsException tooLarge(String file, String what) {
    String text = "%s is too large for one record: at most %,d bytes";
    return new GfsException(
        Refusal.BAD_REQUEST,
        file,
        String.format(Locale.ROOT, text, what, RecordFormat.MAX).strip());
  }
}
