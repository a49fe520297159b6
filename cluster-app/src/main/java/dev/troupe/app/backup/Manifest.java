package dev.troupe.app.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file {@code generation.json}.
 *
 * @param cluster the number of the first generation of this cluster
 * @param voters the ids of its voters' folders; none if the cluster is unknown
 * @param keep how many generations the folder keeps
 * @param failed why a service is missing
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Manifest(
    String taken,
    int cluster,
    List<String> voters,
    int keep,
    Map<String, Part> services,
    Map<String, String> failed) {
  private static final String FILE = "generation.json";

  /**
   * One service.
   *
   * @param count of its files, keys, znodes, items or pages
   * @param lacking how many files could not be read
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Part(long count, long bytes, long lacking) {
    static Part of(Report report) {
      return new Part(report.files(), report.bytes(), report.lacking());
    }
  }

  Manifest {
    taken = Instant.parse(taken).truncatedTo(ChronoUnit.MILLIS).toString();
    voters = List.copyOf(voters);
    services = new TreeMap<>(services);
    failed = new TreeMap<>(failed);
    if (keep < 1) {
      throw new IllegalArgumentException("keep is " + keep);
    }
  }

  /** Empty if it is missing or damaged. The generation can be restored without it. */
  static Optional<Manifest> read(Path folder) {
    try {
      return Optional.ofNullable(Json.MAPPER.readValue(in(folder).toFile(), Manifest.class));
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  static Path in(Path folder) {
    return folder.resolve(FILE);
  }

  void write(Path folder) throws IOException {
    Disk.replace(in(folder), Json.MAPPER.valueToTree(this).toPrettyString() + "\n");
  }
}
