package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.app.cli.TroupeCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** What users type, for the nodes of a {@link Trio}; it runs in this JVM, which is quicker. */
public final class Commands {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** What came of a command. */
  public record Outcome(int status, String out, String err) {

    /** Fails the test unless all went well. */
    Outcome ok() {
      assertThat(status).as("exit status; %s%s", out, err).isZero();
      return this;
    }

    /** Fails the test unless it was refused with these words, and without a stack trace. */
    void refused(String... words) {
      assertThat(status).as("exit status; %s%s", out, err).isIn(1, 2);
      assertThat(err).contains(words).doesNotContain("\tat dev.troupe.", "Exception in thread");
    }

    JsonNode json() throws IOException {
      return JSON.readTree(out);
    }
  }

  private final Trio trio;

  public Commands(Trio trio) {
    this.trio = trio;
  }

  public Outcome run(Object... words) {
    List<String> all = new ArrayList<>();
    for (Object word : words) {
      all.add(word.toString());
    }
    all.add("--base-port=" + trio.basePort());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        TroupeCommand.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(all.toArray(String[]::new));
    return new Outcome(status, out.toString(), err.toString());
  }

  /** Waits until all three nodes play in GFS and MapReduce, and have heard of the master. */
  void awaitServices() {
    for (int node : Trio.ALL) {
      Await.until(
          "n" + (node + 1) + " plays its services",
          Trio.LIMIT,
          () -> {
            JsonNode services = trio.status(node).path("services");
            return services.at("/gfs/ready").asBoolean()
                && services.at("/masters/ready").asBoolean(true)
                && services.at("/mapreduce/ready").asBoolean();
          });
    }
  }

  /** Waits until each chunk of a file is on so many nodes. */
  void awaitReplicas(String path, int replicas) {
    Await.until(
        path + " has " + replicas + " replicas of each chunk",
        Trio.LIMIT,
        () -> {
          JsonNode chunks = run("gfs", "locations", "--json", path).json().at("/files/0/chunks");
          boolean all = !chunks.isEmpty();
          for (JsonNode chunk : chunks) {
            all &= chunk.path("nodes").size() == replicas;
          }
          return all;
        });
  }
}
