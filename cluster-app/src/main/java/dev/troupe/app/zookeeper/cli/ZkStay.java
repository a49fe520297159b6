package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.zk.ZkConnection;
import dev.troupe.zookeeper.client.SessionState;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.zookeeper.WatchedEvent;
import picocli.CommandLine.Option;

/** Keeps a command's session until Ctrl-C or a time limit, and passes its events on. */
final class ZkStay {
  private static final int MAX_EVENTS = 100_000;

  @Option(
      names = "--for",
      paramLabel = "SECONDS",
      description = "End after so long (default: at Ctrl-C).")
  private Integer seconds;

  private final BlockingQueue<Object> events = new LinkedBlockingQueue<>(MAX_EVENTS);
  private volatile boolean overrun;
  private boolean suspended;

  boolean isLimited() {
    return seconds != null;
  }

  void check() {
    if (seconds != null && seconds < 1) {
      throw CommandFailure.usage("--for must be at least 1, not " + seconds);
    }
  }

  /** Takes a {@code WatchedEvent} or a {@code SessionState} from the client's thread. */
  void offer(Object event) {
    if (!events.offer(event)) {
      overrun = true;
    }
  }

  /**
   * @param goOn takes each event, and says whether it wants more
   */
  void run(ZkConnection connection, Screen notes, Predicate<WatchedEvent> goOn)
      throws InterruptedException {
    connection.subscribe(this::offer);
    long nanos = seconds == null ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(seconds);
    long start = System.nanoTime();
    for (long left = nanos; left > 0; left = nanos - (System.nanoTime() - start)) {
      Object event = events.poll(left, TimeUnit.NANOSECONDS);
      if (overrun) {
        throw CommandFailure.failed(
            "events come faster than they are read, so some were lost; watch fewer znodes, or write the output to a file");
      } else if (event == SessionState.CLOSED
          || (event instanceof WatchedEvent change && !goOn.test(change))) {
        return;
      } else if (event instanceof SessionState state) {
        note(state, notes);
      }
    }
  }

  private void note(SessionState state, Screen notes) {
    if (state == SessionState.SUSPENDED) {
      notes.line("the connection is lost");
    } else if (state != SessionState.CONNECTED) {
      throw new CommandFailure(
          ExitCode.DEGRADED,
          "the session has ended, and its watches and ephemeral znodes with it; run the command again");
    } else if (suspended) {
      notes.line("connected again; changes of the meantime are not shown");
    }
    suspended = state == SessionState.SUSPENDED;
  }
}
