package dev.troupe.company.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/** A user's program that holds an open file with unwritten changes, to be killed or frozen. */
public final class DirtyWorkstation {
  private DirtyWorkstation() {}

  /** Takes the URI of the volume, a folder there, and a local file whose arrival lets it go on. */
  public static void main(String[] arguments) throws IOException {
    try (FileSystem volume = FileSystems.newFileSystem(URI.create(arguments[0]), Map.of())) {
      Path folder = Files.createDirectory(volume.getPath(arguments[1]));
      Path file = folder.resolve("file");
      try (FileChannel open =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        open.write(UTF_8.encode("synced"));
        open.force(true);
        open.write(UTF_8.encode("unwritten"), 0);
        Files.writeString(folder.resolve("unwritten"), "unwritten");
        System.out.println("is dirty");
        Await.eventually(
            "the sign to go on", Duration.ofMinutes(5), () -> Files.exists(Path.of(arguments[2])));
        open.write(UTF_8.encode("late"), 0);
        open.force(true);
      } catch (IOException e) {
        System.out.println("refused: " + e.getMessage());
      }
      Files.writeString(folder.resolve("seen"), Files.readString(file), StandardOpenOption.CREATE);
      System.out.println("works again");
    }
  }
}
