package dev.troupe.app.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The identity of a voter's folder. A node that starts on an empty disk draws a new one. */
public record VoterFolder(String id, Instant made) {
  public static final String FILE = "voter-id";

  private static final String KEY = "folder";

  /** Empty if the node has no vote, or its disk cannot keep or show the file. */
  public static Optional<VoterFolder> read(Path data) {
    Path file = data.resolve(FILE);
    try {
      return Optional.of(
          new VoterFolder(
              Files.readString(file).strip(), Files.getLastModifiedTime(file).toInstant()));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Empty if the node has no vote, or could not read the file. */
  public static Optional<VoterFolder> in(JsonNode status) {
    return Optional.ofNullable(status.get(KEY))
        .map(
            it -> new VoterFolder(it.path("id").asText(), Instant.parse(it.path("made").asText())));
  }

  public void addTo(ObjectNode status) {
    status.putObject(KEY).put("id", id).put("made", made.toString());
  }
}
