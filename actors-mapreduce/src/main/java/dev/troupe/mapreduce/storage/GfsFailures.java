package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.stream.IOOperationIncompleteException;

/** Translates the failures of GFS for a job, which asks whether another attempt may succeed. */
public final class GfsFailures {
  private static final Set<Refusal> LASTING =
      EnumSet.of(
          Refusal.NOT_FOUND,
          Refusal.ALREADY_EXISTS,
          Refusal.NOT_A_FOLDER,
          Refusal.IS_A_FOLDER,
          Refusal.NOT_EMPTY,
          Refusal.BAD_REQUEST);

  private GfsFailures() {}

  public static boolean isMissing(Throwable failure) {
    return cause(failure) instanceof GfsException refused && refused.why() == Refusal.NOT_FOUND;
  }

  private static Throwable cause(Throwable failure) {
    boolean wraps =
        failure instanceof CompletionException || failure instanceof IOOperationIncompleteException;
    return wraps && failure.getCause() != null ? cause(failure.getCause()) : failure;
  }

  public static <T> CompletionStage<T> orIfMissing(CompletionStage<T> stage, Supplier<T> value) {
    return stage.exceptionally(
        failure -> {
          if (isMissing(failure)) {
            return value.get();
          }
          throw new CompletionException(cause(failure));
        });
  }

  /** Lets the stage fail only with a {@link JobFilesException}. */
  public static <T> CompletionStage<T> translated(CompletionStage<T> stage) {
    return stage.exceptionally(
        failure -> {
          Throwable cause = cause(failure);
          if (cause instanceof JobFilesException known) {
            throw known;
          }
          boolean lasting =
              cause instanceof InvalidJobException
                  || GfsException.isOverQuota(cause)
                  || (cause instanceof GfsException refused
                      && (LASTING.contains(refused.why()) || refused.isChunkLost()));
          String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
          throw new JobFilesException(lasting, text, cause);
        });
  }
}
