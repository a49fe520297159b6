package dev.troupe.company.faults;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.company.Cli.Outcome;
import dev.troupe.testing.Await;
import java.util.stream.Stream;

/** What users type, for the nodes of a {@link Trio}; it runs in this JVM, which is quicker. */
public final class Commands {

  private final Trio trio;

  public Commands(Trio trio) {
    this.trio = trio;
  }

  public Outcome run(Object... words) {
    return Cli.execute(
        Stream.concat(Stream.of(words), Stream.of("--base-port=" + trio.basePort()))
            .map(Object::toString)
            .toArray(String[]::new));
  }

  /** Waits until all three nodes play in GFS and MapReduce, and have heard of the master. */
  void awaitServices() {
    for (int node : Trio.ALL) {
      Await.eventually(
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
    Await.eventually(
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
