package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The names in a backup of a file system: a line of JSON for a header, and one for each entry. */
record FileList(Path file) {
  /** So many entries are in memory at once. */
  static final int BATCH = 256;

  private static final int FORMAT = 1;

  private record Header(int format, String taken) {}

  interface Batches {
    void take(List<Entry> entries) throws IOException;
  }

  interface Filler {
    void fill(Batches list) throws IOException;
  }

  /** Replaces the list, if the filler succeeds. */
  void write(Instant taken, Filler filler) throws IOException {
    GzipFile.write(
        file,
        /* compressed= */ true,
        out -> {
          line(new Header(FORMAT, taken.toString()), out);
          filler.fill(
              entries -> {
                for (Entry entry : entries) {
                  line(entry, out);
                }
              });
        });
    Disk.sync(file.getParent());
  }

  private static void line(Object value, OutputStream out) throws IOException {
    out.write(Json.MAPPER.writeValueAsBytes(value));
    out.write('\n');
  }

  /** Notes the paths that could not be read. */
  void writeLacking(Set<String> paths) throws IOException {
    if (!paths.isEmpty()) {
      // Only the writer of bytes quotes a lone surrogate, as in a name that is not UTF-8.
      byte[] json = Json.MAPPER.writeValueAsBytes(new TreeSet<>(paths));
      Disk.replace(lackingFile(), new String(json, UTF_8) + "\n");
    }
  }

  List<String> lacking() throws IOException {
    return Files.exists(lackingFile())
        ? List.of(Json.MAPPER.readValue(lackingFile().toFile(), String[].class))
        : List.of();
  }

  private Path lackingFile() {
    return file.resolveSibling("lacking.json");
  }

  /** For a condition that few entries meet. */
  List<Entry> find(Predicate<Entry> wanted) throws IOException {
    List<Entry> found = new ArrayList<>();
    read(batch -> batch.stream().filter(wanted).forEach(found::add));
    return found;
  }

  /** Returns when the snapshot was taken. */
  Instant read(Batches reader) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(GzipFile.open(file), UTF_8))) {
      Header header = Json.MAPPER.readValue(String.valueOf(lines.readLine()), Header.class);
      if (header == null || header.format() != FORMAT) {
        throw new IOException("it is not of format " + FORMAT);
      }
      List<Entry> batch = new ArrayList<>();
      for (String line; (line = lines.readLine()) != null; ) {
        batch.add(Json.MAPPER.readValue(line, Entry.class));
        if (batch.size() == BATCH) {
          reader.take(batch);
          batch = new ArrayList<>();
        }
      }
      reader.take(batch);
      return Instant.parse(header.taken());
    }
  }
}
