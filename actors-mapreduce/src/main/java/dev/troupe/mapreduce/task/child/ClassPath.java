package dev.troupe.mapreduce.task.child;

import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The jars and folders in which a child JVM finds what the application's class loader finds. */
public final class ClassPath {
  private ClassPath() {}

  /** In the order of the search, parents first. */
  public static List<Path> of(ClassLoader loader) {
    return entries(loader).stream().map(Path::toAbsolutePath).distinct().toList();
  }

  /** The jar or folder of a class; empty for a jar within a jar, as Spring Boot makes them. */
  public static Optional<Path> placeOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null ? Optional.empty() : file(source.getLocation());
  }

  private static List<Path> entries(ClassLoader loader) {
    if (loader == null) {
      return List.of();
    }
    List<Path> all = new ArrayList<>(entries(loader.getParent()));
    if (loader instanceof URLClassLoader listing) {
      Arrays.stream(listing.getURLs()).forEach(url -> file(url).ifPresent(all::add));
    } else if (loader.equals(ClassLoader.getSystemClassLoader())) {
      listedIn("jdk.module.path").flatMap(ClassPath::modules).forEach(all::add);
      // Surefire starts with a jar that has only a manifest, and puts its entries here.
      listedIn("java.class.path").forEach(all::add);
    }
    return all;
  }

  private static Stream<Path> listedIn(String property) {
    return Arrays.stream(System.getProperty(property, "").split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .map(Path::of);
  }

  /** An entry of the module path may be a folder of modules, which a class path must list. */
  static Stream<Path> modules(Path entry) {
    File[] inside = entry.toFile().listFiles();
    return inside == null || Files.exists(entry.resolve("module-info.class"))
        ? Stream.of(entry)
        : Arrays.stream(inside).map(File::toPath).sorted();
  }

  private static Optional<Path> file(URL url) {
    if (url == null || !url.getProtocol().equals("file")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Path.of(url.toURI()));
    } catch (URISyntaxException | IllegalArgumentException notEscaped) {
      return Optional.of(Path.of(url.getPath()));
    }
  }
}
