package dev.troupe.app.calls;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.JobRefusedException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A failure that a command would get over the data lane too.
 *
 * @param why empty if the registry of jobs refuses, and not GFS
 */
record FinalRefusal(Optional<Refusal> why, String path, String text) {

  private static final Set<Refusal> FINAL =
      Set.of(
          Refusal.NOT_FOUND,
          Refusal.ALREADY_EXISTS,
          Refusal.NOT_A_FOLDER,
          Refusal.IS_A_FOLDER,
          Refusal.NOT_EMPTY,
          Refusal.BAD_REQUEST);

  /** Empty if the command should ask again by itself. */
  static Optional<FinalRefusal> of(Throwable failure) {
    String message = failure.getMessage();
    // The registry deletes the files of a job that it refuses for good, so nobody may ask again.
    if (failure instanceof JobRefusedException job && !job.mayAskAgain()) {
      return Optional.of(new FinalRefusal(Optional.empty(), "", message));
    } else if (failure instanceof GfsException file && FINAL.contains(file.why())) {
      // The exception puts its path before some texts.
      return Stream.of(
              message, message.substring(Math.min(message.length(), file.path().length() + 2)))
          .map(text -> new FinalRefusal(Optional.of(file.why()), file.path(), text))
          .filter(copy -> copy.exception().getMessage().equals(message))
          .findFirst();
    }
    return Optional.empty();
  }

  RuntimeException exception() {
    return why.isPresent()
        ? new GfsException(why.get(), path, text)
        : new JobRefusedException(false, text);
  }
}
