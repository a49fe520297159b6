package dev.troupe.mapreduce.pipeline.type;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A line in the user's source. */
public record Site(String file, int line) implements Serializable {
  private static final String OURS = "dev.troupe.mapreduce.pipeline.";

  /** Goes with an exception as a suppressed one, so that its type stays the user's own. */
  private static final class Blame extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final Site site;

    Blame(Site site) {
      super("the pipeline's step at " + site, null, false, false);
      this.site = site;
    }
  }

  /**
   * Notes on a failure the step that it has come from, as a stack trace has no line for a method
   * reference or a shuffle. The innermost step counts.
   *
   * @param site null if it is not known
   */
  public static RuntimeException blame(Site site, RuntimeException thrown) {
    if (site != null && blamedFor(thrown).isEmpty()) {
      thrown.addSuppressed(new Blame(site));
    }
    return thrown;
  }

  /** The step that {@link #blame} has noted. */
  public static Optional<Site> blamedFor(Throwable thrown) {
    return Stream.of(thrown.getSuppressed())
        .filter(Blame.class::isInstance)
        .map(blame -> ((Blame) blame).site)
        .findFirst();
  }

  /** The line that has called the pipeline's API. */
  public static Site ofCaller() {
    return first(Stream.of(new Throwable().getStackTrace()).filter(Site::isUsers));
  }

  /** The line of this class that has led to the failure. */
  public static Site of(Throwable thrown, Class<?> owner) {
    return first(
        Stream.of(thrown.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith(owner.getNestHost().getName())));
  }

  private static boolean isUsers(StackTraceElement frame) {
    return !frame.getClassName().startsWith(OURS) && !frame.getClassName().startsWith("java.");
  }

  private static Site first(Stream<StackTraceElement> frames) {
    return frames
        .findFirst()
        .map(
            frame ->
                new Site(
                    Objects.requireNonNullElse(frame.getFileName(), frame.getClassName()),
                    frame.getLineNumber()))
        .orElseGet(() -> new Site("the pipeline", 0));
  }

  /** A failure that no further attempt would mend. */
  public InvalidJobException mistake(String text) {
    return mistake(text, null);
  }

  /** A mistake with its cause. */
  public InvalidJobException mistake(String text, Throwable cause) {
    return new InvalidJobException(this + ": " + text, cause);
  }

  @Override
  public String toString() {
    return line > 0 ? file + ":" + line : file;
  }
}
