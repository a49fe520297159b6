package dev.troupe.journal.disk;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The settings under which a folder's data are found, each in a file of its name. With another
 * value a system would begin empty beside its data, so the folder refuses that.
 */
public final class KeptSettings {
  private static final String FOLDER = "kept";

  private final Optional<Path> folder;

  private KeptSettings(Optional<Path> parent) {
    this.folder = parent.map(it -> it.toAbsolutePath().resolve(FOLDER));
  }

  public static KeptSettings in(Path folder) {
    return new KeptSettings(Optional.of(folder));
  }

  /** Those in the journal's folder; without one, nothing is kept. */
  public static KeptSettings of(Config config) {
    String dir = config.getString("troupe.journal.dir");
    return new KeptSettings(dir.isBlank() ? Optional.empty() : Optional.of(Path.of(dir)));
  }

  /** Calls {@link #require(String, String)} for each key, in the journal's folder. */
  public static void require(Config config, String... keys) {
    for (String key : keys) {
      of(config).require(key, config.getString(key));
    }
  }

  /**
   * Keeps the value at the first call.
   *
   * @throws ConfigException if the folder has kept another
   */
  public void require(String name, String value) {
    keep(name, value, false);
  }

  /** Keeps the value in place of any other. */
  public void replace(String name, String value) {
    keep(name, value, true);
  }

  public boolean isEmpty() {
    return folder.filter(Files::isDirectory).isEmpty();
  }

  /** A node may have a thousand groups, so no file is synced: the next start mends a torn one. */
  private void keep(String name, String value, boolean replaces) {
    if (folder.isEmpty()) {
      return;
    }
    Path file = folder.get().resolve(name);
    String now = '"' + value + '"';
    try {
      String kept = Files.exists(file) ? Files.readString(file).strip() : "";
      if (kept.equals(now)) {
        return;
      } else if (!kept.isEmpty() && !replaces) {
        throw new ConfigException.Generic(
            ("%s is %s, but this folder's data were stored with %s, and would not be found. Set it"
                    + " back; or, to go on without those data, delete %s")
                .formatted(name, now, kept, file));
      }
      Disk.real().createFolders(folder.get());
      Files.writeString(file, now + "\n");
    } catch (IOException e) { // a full disk ends no start; the next one tries again
      LoggerFactory.getLogger(KeptSettings.class).warn("cannot keep {}: {}", file, e.toString());
    }
  }
}
