package dev.troupe.bench.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The nodes of a measured cluster, on loopback or on machines of their own. */
public interface Nodes {

  /** The exit status of {@code status} while a service is not ready. */
  int DEGRADED = 3;

  /** Starts so many on an empty folder, with options such as --with; returns when they serve. */
  void start(int nodes, String... options) throws IOException, InterruptedException;

  /** Ends them all, and starts them again on their data; returns when they serve. */
  default void restart() throws IOException, InterruptedException {
    throw new IOException("only the nodes of up can be restarted");
  }

  /** The folder below which each node has its own. */
  Path folder();

  /** The addresses for a client in this JVM. */
  KnownCluster cluster() throws IOException;

  /** Runs a command of the command line on these nodes, and returns its standard output. */
  String troupe(Duration limit, String command, String... options)
      throws IOException, InterruptedException;

  /** Returns {@code status --json}, also when a lease has lapsed on a busy machine. */
  JsonNode anyStatus() throws IOException, InterruptedException;

  /** All of them, once they are started. */
  List<ProcessHandle> processes();

  /** Ends them, also in the middle of their start; a second time does no harm. */
  void close();
}
