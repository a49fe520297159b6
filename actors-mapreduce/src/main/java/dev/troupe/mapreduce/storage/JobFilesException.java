package dev.troupe.mapreduce.storage;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.net.Failures;
import java.util.concurrent.CompletionStage;

/** Something was not done with a file; the message names it, and why. */
public final class JobFilesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean lasting;

  /**
   * @param lasting whether the same would fail again, such as reading a file that is not there
   */
  public JobFilesException(boolean lasting, String message, Throwable cause) {
    super(message, cause);
    this.lasting = lasting;
  }

  /** What to tell people after a stage has failed. */
  public static String text(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  /** Whether it is of no use to try again, after a stage has failed with this. */
  public static boolean isLasting(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    return cause instanceof JobFilesException refused && refused.lasting;
  }

  /** The stage, with this value in place of a lasting failure. */
  public static <T> CompletionStage<T> orIfLasting(CompletionStage<T> stage, T value) {
    return stage.exceptionallyCompose(
        failure -> isLasting(failure) ? completedStage(value) : failedStage(failure));
  }
}
