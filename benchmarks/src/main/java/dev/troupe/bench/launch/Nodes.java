package dev.troupe.bench.launch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The nodes of a measured cluster, on loopback or on machines of their own. */
public abstract class Nodes {

  /** The time limit of a command that starts, finds or ends the nodes. */
  protected static final Duration LIMIT = Duration.ofMinutes(3);

  /** The exit status of {@code status} while a service is not ready. */
  private static final int DEGRADED = 3;

  protected static final ObjectMapper JSON = new ObjectMapper();

  protected final Path launcher;
  protected final Path folder;

  /** For all nodes, as {@code troupe.conf} has them; none if empty. */
  protected final String settings;

  protected Nodes(Path launcher, Path folder, String settings) {
    this.launcher = launcher;
    this.folder = folder;
    this.settings = settings;
  }

  /** Starts so many on an empty folder, with options such as --with; returns when they serve. */
  public abstract void start(int nodes, String... options) throws IOException, InterruptedException;

  /** Ends them all, and starts them again on their data; returns when they serve. */
  public void restart() throws IOException, InterruptedException {
    throw new IOException("only the nodes of up can be restarted");
  }

  /** The folder below which each node has its own. */
  public final Path folder() {
    return folder;
  }

  /** The addresses for a client in this JVM. */
  public abstract KnownCluster cluster() throws IOException;

  /** The options by which a command finds them. */
  protected abstract List<String> where();

  /** Runs a command of the command line on these nodes, and returns its standard output. */
  public final String troupe(Duration limit, String command, String... options)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher.toString(), command));
    words.addAll(where());
    words.addAll(List.of(options));
    return Program.run(words, limit).out();
  }

  /** Returns {@code status --json}, also when a lease has lapsed on a busy machine. */
  public final JsonNode anyStatus() throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher.toString(), "status", "--json"));
    words.addAll(where());
    return JSON.readTree(Program.run(words, LIMIT, DEGRADED).out());
  }

  /** All of them, once they are started. */
  public abstract List<ProcessHandle> processes();

  /** Ends them, also in the middle of their start; a second time does no harm. */
  public abstract void close();
}
