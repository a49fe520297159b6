package dev.troupe.app.mapreduce.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.OwnThread;
import dev.troupe.app.mapreduce.source.Fingerprint.Kind;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.task.child.ClassPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A job that was compiled from its source file.
 *
 * @param className of the class that is named like the file, if there is one
 */
public record JobSource(Path jar, Optional<String> className) {
  /** Workers may have an older Java than the command. */
  private static final int OLDEST_JAVA = 17;

  /**
   * Compiles the file, and the files beside it that it uses, into a jar in this folder, unless the
   * user's cache has that jar.
   *
   * @throws InvalidJobException with the compiler's messages
   */
  public static JobSource compile(Path source, List<Path> libraries, Path folder)
      throws IOException {
    return in(folder, source, jar(source, libraries, JarCache.usual()));
  }

  /** Likewise for a version that the next save replaces, and that would only crowd the cache. */
  static JobSource uncached(Path source, List<Path> libraries, Path folder, List<Fingerprint> used)
      throws IOException {
    return in(folder, source, jar(source, libraries, Optional.empty(), used));
  }

  private static JobSource in(Path folder, Path source, byte[] bytes) throws IOException {
    Path jar = Files.write(folder.resolve("job.jar"), bytes);
    return new JobSource(jar, classNamedLike(source, jar));
  }

  /** Throws an {@link InvalidJobException} if there is no {@link #className}. */
  public String requireClass(Path source) {
    return className.orElseThrow(
        () ->
            new InvalidJobException(source + " has no class of its own name; name one with --job"));
  }

  /** Throws an {@link InvalidJobException} if there is none. */
  public static void requireFile(Path source) {
    if (!Files.isRegularFile(source)) {
      throw new InvalidJobException("there is no source file " + source);
    }
  }

  /**
   * Begins to bring the file of {@code mr run} into the cache, while the caller reads these
   * arguments. A failure comes again where it matters.
   */
  public static void prepare(String... arguments) {
    String file = null;
    for (String word : arguments) {
      if (word.startsWith("--lib") || word.startsWith("--jar") || word.startsWith("--watch")) {
        return;
      } else if (file == null && word.endsWith(".java") && !word.startsWith("-")) {
        file = word;
      }
    }
    if (file != null) {
      String source = file;
      OwnThread.execute(new FutureTask<>(() -> cached(Path.of(source))));
    }
  }

  private static byte[] cached(Path source) throws IOException {
    Optional<JarCache> cache = JarCache.usual();
    return cache.isPresent() ? jar(source, List.of(), cache) : null;
  }

  static byte[] jar(Path source, List<Path> libraries, Optional<JarCache> cache)
      throws IOException {
    return jar(source, libraries, cache, new ArrayList<>());
  }

  /** The lock lets a command wait for what {@link #prepare} has begun. */
  private static synchronized byte[] jar(
      Path source, List<Path> libraries, Optional<JarCache> cache, List<Fingerprint> used)
      throws IOException {
    requireFile(source);
    used.add(Fingerprint.of(Kind.SOURCE, source.toAbsolutePath()));
    Path root = sourceRoot(source);
    List<String> options = options(root, libraries);
    String key =
        String.join(
            "\0",
            source.toAbsolutePath().toString(),
            String.join("\0", options),
            Javac.IMPLIED_IMPORTS,
            System.getProperty("java.home"),
            Runtime.version().toString());
    Optional<byte[]> kept = cache.flatMap(it -> it.find(key));
    if (kept.isPresent()) {
      return kept.get();
    } else if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
      throw new InvalidJobException(
          "this Java has no compiler: install a JDK, or pass a compiled job with --jar and --job");
    }
    byte[] jar = Javac.jar(source, root, options, used);
    cache.ifPresent(it -> it.keep(key, used, jar));
    return jar;
  }

  private static Optional<String> classNamedLike(Path source, Path jar) throws IOException {
    String wanted = "/" + source.getFileName().toString().replaceFirst("java$", "class");
    try (ZipFile entries = new ZipFile(jar.toFile())) {
      return entries.stream()
          .map(ZipEntry::getName)
          .filter(entry -> ("/" + entry).endsWith(wanted))
          .findFirst()
          .map(entry -> entry.replaceFirst("\\.class$", "").replace('/', '.'));
    }
  }

  /** The class path is what a task sees. */
  private static List<String> options(Path root, List<Path> libraries) {
    String classPath =
        Stream.concat(
                Stream.of(Job.class, KryoMessage.class)
                    .flatMap(type -> ClassPath.placeOf(type).stream()),
                libraries.stream())
            .map(path -> path.toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-g", "-proc:none", "-nowarn", "-encoding", "UTF-8"));
    arguments.add("-Xprefer:source"); // or dates would choose between a file and a library's class
    arguments.addAll(List.of("-cp", classPath));
    arguments.addAll(List.of("-sourcepath", root.toString()));
    if (Runtime.version().feature() > OLDEST_JAVA) {
      arguments.add("--release=" + OLDEST_JAVA);
    }
    return arguments;
  }

  /** The file's folder, or the top of its package's folders. */
  private static Path sourceRoot(Path source) throws IOException {
    Path folder = source.toAbsolutePath().normalize().getParent();
    Matcher declared =
        Pattern.compile("(?m)^package\\s+([\\w.]+)")
            .matcher(new String(Files.readAllBytes(source), UTF_8));
    String folders = declared.find() ? declared.group(1).replace('.', '/') : "";
    return folder.endsWith(folders)
        ? folder.resolve(folders.replaceAll("\\w+", "..")).normalize()
        : folder;
  }
}
