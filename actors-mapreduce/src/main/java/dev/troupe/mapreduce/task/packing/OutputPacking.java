package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.migration.ValueMarks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** How a job's output files are compressed: as the tool of the same name would do it. */
public enum OutputPacking {
  NONE(""),
  GZIP(".gz"),
  ZSTD(".zst"),
  BZIP2(".bz2"),
  LZ4(".lz4");

  private static final String PARAMETER = "output.compression";

  /** The compression that a table of Delta Lake asks of its writers. */
  public static final String OF_TABLE = "job.output.codec";

  /** Ends the parameter of a job that writes a table. Stored jobs have these very words. */
  private static final String FOR_TABLE = " for a table, which needs a newer version of Troupe";

  private static final String SNAPPY = "snappy";

  private final String suffix;

  OutputPacking(String suffix) {
    this.suffix = suffix;
  }

  /** The parameter for a job that writes a table. Parquet compresses within its file. */
  public static Map<String, String> forTable(OutputKind kind, Parameters parameters) {
    String name =
        kind == OutputKind.PARQUET
            ? parameters.choice(PARAMETER, SNAPPY, "zstd", "gzip", "lz4", "none")
            : parameters.get(PARAMETER, "none");
    return Map.of(PARAMETER, ValueMarks.ofCompression(name, parameters) + FOR_TABLE);
  }

  public static boolean isForTable(JobSpec job) {
    return job.parameters().getOrDefault(PARAMETER, "").endsWith(FOR_TABLE);
  }

  /** The compression as the table or else the user has named it. */
  public static String nameIn(JobSpec job) {
    String own = job.parameters().getOrDefault(PARAMETER, "none").replace(FOR_TABLE, "");
    return isForTable(job) && OutputKinds.isDelta(job.parameters())
        ? job.parameters().getOrDefault(OF_TABLE, own)
        : ValueMarks.without(own);
  }

  /** What the job asks for; throws an {@link IllegalArgumentException} for an unknown name. */
  public static OutputPacking of(JobSpec job) {
    String name = OutputKinds.table(job).orElse(null) == OutputKind.PARQUET ? "none" : nameIn(job);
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
      String format =
          switch (OutputKinds.table(job).orElse(OutputKind.TEXT)) {
            case PARQUET, DELTA -> ".parquet";
            case CSV -> CsvForm.of(new Parameters(job.parameters())).inName() + ".csv";
            case JSON_LINES -> ".jsonl";
            case TEXT, PAIRS -> "";
          };
      return format + of(job).suffix;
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

  /** The packed form of these bytes. */
  public byte[] pack(byte[] bytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = around(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  /** A stream that packs into this one, and closes it. */
  public OutputStream around(OutputStream out) throws IOException {
    try {
      return this == NONE ? out : Packers.open(this, out);
    } catch (LinkageError e) {
      throw PackedFormat.noLibrary(name().toLowerCase(Locale.ROOT), e);
    }
  }
}
