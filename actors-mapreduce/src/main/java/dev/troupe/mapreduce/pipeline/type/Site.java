package dev.troupe.mapreduce.pipeline.type;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.Serializable;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** A line in the user's source. */
@InternalApi
public record Site(String file, int line) implements Serializable {
  private static final String OURS = "dev.troupe.mapreduce.pipeline.";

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
