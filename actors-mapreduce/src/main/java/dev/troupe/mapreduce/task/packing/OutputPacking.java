package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.api.JobSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;

/** How a job's output files are compressed: as the tool of the same name would do it. */
@InternalApi
public enum OutputPacking {
  NONE(""),
  GZIP(".gz"),
  ZSTD(".zst"),
  BZIP2(".bz2"),
  LZ4(".lz4");

  private static final String PARAMETER = "output.compression";

  private final String suffix;

  OutputPacking(String suffix) {
    this.suffix = suffix;
  }

  /** What the job asks for; throws an {@link IllegalArgumentException} for an unknown name. */
  public static OutputPacking of(JobSpec job) {
    String name = job.parameters().getOrDefault(PARAMETER, "none");
    return Arrays.stream(values())
        .filter(packing -> packing.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s must be none, gzip, zstd, bzip2 or lz4, not '%s'"
                        .formatted(PARAMETER, name)));
  }

  /** What the names of the job's output files end with. */
  public static String suffix(JobSpec job) {
    try {
      return of(job).suffix;
    } catch (IllegalArgumentException e) {
      return ""; // Its tasks fail and say why; its coordinator must not.
    }
  }

  /** The content of an output file, whose name tells whether it is packed. */
  public static byte[] content(String name, byte[] bytes) throws IOException {
    if (Arrays.stream(values()).noneMatch(one -> one != NONE && name.endsWith(one.suffix))) {
      return bytes;
    }
    try (InputStream content = new Unpacker(new ByteArrayInputStream(bytes))) {
      return content.readAllBytes();
    }
  }

  /** A stream that packs into this one, and closes it. */
  public OutputStream around(OutputStream out) throws IOException {
    try {
      return this == NONE ? out : Packers.open(this, out);
    } catch (LinkageError e) {
      throw Packing.noLibrary(name().toLowerCase(Locale.ROOT), e);
    }
  }
}
