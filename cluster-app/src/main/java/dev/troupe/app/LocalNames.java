package dev.troupe.app;

import dev.troupe.mapreduce.task.NativeText;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** Keeps a copy of a local folder from storing its files under garbled names. */
@InternalApi
public final class LocalNames {
  private LocalNames() {}

  /** The path from a folder's listing; fails the command if its name cannot be decoded. */
  public static Path checked(Path listed) {
    Optional<String> why =
        listed.getFileSystem().equals(FileSystems.getDefault())
            ? NativeText.garbled(listed)
            : Optional.empty();
    if (why.isPresent()) {
      throw new CommandFailure(ExitCode.FAILED, "the name " + why.get());
    }
    return listed;
  }
}
