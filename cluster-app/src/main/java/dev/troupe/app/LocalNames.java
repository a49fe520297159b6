package dev.troupe.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.frangipani.NameBytes;
import dev.troupe.mapreduce.task.NativeText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a copy of a local folder from storing its files under garbled names. */
public final class LocalNames {
  private LocalNames() {}

  /** The path from a folder's listing; fails the command if its name cannot be decoded. */
  public static Path checked(Path listed) {
    Optional<String> why =
        listed.getFileSystem().equals(FileSystems.getDefault())
            ? NativeText.garbled(listed)
            : Optional.empty();
    if (why.isPresent()) {
      throw CommandFailure.failed("the name " + why.get());
    }
    return listed;
  }

  /** Spells a path as Frangipani does. A URI is the JDK's only way to a local name's bytes. */
  public static String text(Path path) {
    if (!path.getFileSystem().equals(FileSystems.getDefault())
        || NativeText.garbled(path).isEmpty()) {
      return path.toString();
    }
    String absolute = NameBytes.pathOf(Path.of("/").resolve(path).toUri()).replaceAll("/$", "");
    return path.isAbsolute() ? absolute : absolute.substring(1);
  }

  /** Returns the local path that has this {@link #text}. */
  public static Path path(String text) {
    return path(FileSystems.getDefault(), text);
  }

  /** Returns the path that has this {@link #text}, on this machine or in Frangipani. */
  public static Path path(FileSystem files, String text) {
    if (!files.equals(FileSystems.getDefault()) || !NameBytes.hasEscapes(text)) {
      return files.getPath(text);
    }
    String quoted = NameBytes.toUriPath(("/" + text).replaceAll("/+", "/"));
    Path absolute = Path.of(URI.create("file://" + quoted));
    return text.startsWith("/") ? absolute : absolute.subpath(0, absolute.getNameCount());
  }

  /** Returns the last arguments of this process with all their bytes, where Linux has them. */
  static String[] arguments(String[] decoded) {
    try {
      String[] all =
          NameBytes.decode(Files.readAllBytes(Path.of("/proc/self/cmdline"))).split("\0", -1);
      String[] exact = decoded.clone();
      for (int i = 0, at = all.length - 1 - exact.length; at >= 0 && i < exact.length; i++, at++) {
        if (new String(NameBytes.encode(all[at]), UTF_8).equals(decoded[i])) {
          exact[i] = all[at];
        }
      }
      return exact;
    } catch (IOException notLinux) {
      return decoded;
    }
  }
}
