package dev.troupe.bench.cli;

import dev.troupe.bench.peer.ReplicaPlace;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Where a server is, as the command that starts its JVM says. */
final class PlaceOptions {
  @Option(names = "--index", required = true)
  private int index;

  @Option(names = "--ports", required = true, split = ",")
  private List<Integer> ports;

  @Option(names = "--folder", required = true)
  private Path folder;

  ReplicaPlace get() {
    return new ReplicaPlace(index, ports, folder);
  }
}
