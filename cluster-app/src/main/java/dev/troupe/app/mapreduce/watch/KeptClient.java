package dev.troupe.app.mapreduce.watch;

import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.JobLoader;
import java.io.IOException;
import java.util.function.Supplier;

/** The connection of a session. It is made when a run needs it, and again when it is lost. */
public final class KeptClient {

  private final Supplier<JobClient> connect;
  private JobClient client;

  public KeptClient(Supplier<JobClient> connect) {
    this.connect = connect;
  }

  /** Stays this object's to close. */
  public JobClient get() {
    if (client == null) {
      client = connect.get();
    }
    return client;
  }

  /**
   * Makes one run. A socket can be tried first. Other connections outlast a node's restart, but not
   * a change of the nodes or the login, so they are dropped after a failure that may be theirs.
   */
  public int during(JobLoader.Call<Integer, IOException, InterruptedException> run)
      throws IOException, InterruptedException {
    if (client != null && client.hasSocket() && !client.reachesSocket()) {
      drop();
    }
    try {
      return run.run();
    } catch (IOException | RuntimeException e) {
      if (client != null && !(e instanceof InvalidJobException)) {
        drop();
      }
      throw e;
    }
  }

  private void drop() {
    JobClient lost = client;
    client = null;
    lost.close();
  }
}
