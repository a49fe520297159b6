package dev.troupe.app.restore;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.place.RestoreMark.Source;
import dev.troupe.app.place.RestoreMark.Stage;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.commons.io.function.IORunnable;

/** One command's share of a restore, which moves the cluster's {@link RestoreMark} on. */
public final class RestoreRun {

  private final String id = UUID.randomUUID().toString();
  private final MarkClient cluster;
  private RestoreMark mark;
  private boolean isKept;

  public RestoreRun(MarkClient cluster) throws IOException {
    this.cluster = cluster;
    Optional<RestoreMark> found = cluster.offer("");
    mark = found.orElse(RestoreMark.NONE);
    isKept = found.isPresent();
  }

  /**
   * Whether an earlier run has left this restore unfinished. Ends the command if it left another.
   */
  public boolean goesOn(Source source, boolean resume) {
    if (mark.hasEnded()) {
      return false;
    } else if (mark.stage() == Stage.ABANDONED) {
      throw refusal("this restore was given up; finish that with `troupe restore --abandon`");
    } else if (!mark.source().id().equals(source.id())) {
      throw refusal(
          "that is another backup, or another part of it, than the one begun. " + mark.advice());
    } else if (!resume) {
      throw refusal(mark.advice());
    }
    return true;
  }

  private static CommandFailure refusal(String why) {
    return CommandFailure.failed("nothing was written: " + why);
  }

  /**
   * Does the work between the marks of its beginning and its end.
   *
   * @param closed the services that a new restore closes
   */
  public void carryOut(Source source, Set<String> closed, IORunnable work) throws IOException {
    try {
      move(
          mark.hasEnded()
              ? new RestoreMark(mark.number() + 1, Stage.BEGUN, id, source, closed)
              : new RestoreMark(mark.number() + 1, mark.stage(), id, source, mark.closed()));
      if (mark.stage() != Stage.WRITTEN) {
        work.run();
      }
      move(mark.next(Stage.WRITTEN, id));
      move(mark.next(Stage.ENDED, id));
    } catch (CommandFailure e) {
      String advice =
          isKept
              ? mark.advice()
              : "Empty the store (FLUSHALL) before the next restore of its keys.";
      throw mark.hasEnded()
          ? e
          : new CommandFailure(e.exitCode(), e.getMessage() + System.lineSeparator() + advice, e);
    }
  }

  /** The name under which it passes the store's gate, if there is one. */
  public Optional<String> pass() {
    return Optional.of(mark.pass()).filter(any -> isKept);
  }

  /** Whether the store's keys are those of an earlier run. */
  public boolean ownsKeys() {
    return mark.stage() == Stage.WRITING_KEYS;
  }

  /** For a store that was found empty after it had closed. */
  public void takeKeys() throws IOException {
    move(mark.next(Stage.WRITING_KEYS, id));
  }

  /** Opens the services with what they have, and returns their names. */
  public String abandon() throws IOException {
    if (mark.hasEnded()) {
      throw CommandFailure.failed("the cluster has no unfinished restore");
    }
    String services = RestoreMark.listed(mark.source().services());
    move(mark.next(Stage.ABANDONED, id));
    move(mark.next(Stage.ENDED, id));
    return services;
  }

  private void move(RestoreMark next) throws IOException {
    isKept = isKept && cluster.offer(next.json().toString()).isPresent();
    mark = next;
  }
}
