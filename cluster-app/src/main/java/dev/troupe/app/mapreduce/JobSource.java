package dev.troupe.app.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.task.child.ClassPath;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A job that was compiled from its source file.
 *
 * @param className of the class that is named like the file, if there is one
 */
@InternalApi
public record JobSource(Path jar, Optional<String> className) {
  /** Workers may have an older Java than the command. */
  private static final int OLDEST_JAVA = 17;

  /**
   * Compiles the file, and the files beside it that it uses, into a jar in this folder.
   *
   * @throws InvalidJobException with the compiler's messages
   */
  public static JobSource compile(Path source, List<Path> libraries, Path folder)
      throws IOException {
    if (!Files.isRegularFile(source)) {
      throw new InvalidJobException("there is no source file " + source);
    }
    ToolProvider javac =
        ToolProvider.findFirst("javac")
            .orElseThrow(
                () ->
                    new InvalidJobException(
                        "this Java has no compiler: install a JDK, or pass a compiled job with --jar and --job"));
    Path classes = Files.createDirectory(folder.resolve("classes"));
    StringWriter messages = new StringWriter();
    PrintWriter out = new PrintWriter(messages);
    if (javac.run(out, out, arguments(source, libraries, classes)) != 0) {
      throw new InvalidJobException(
          source + " does not compile:\n" + messages.toString().stripTrailing());
    }
    Path jar = folder.resolve("job.jar");
    String wanted = "/" + source.getFileName().toString().replaceFirst("java$", "class");
    return new JobSource(
        jar,
        pack(classes, jar).stream()
            .filter(entry -> ("/" + entry).endsWith(wanted))
            .findFirst()
            .map(entry -> entry.replaceFirst("\\.class$", "").replace('/', '.')));
  }

  /** The class path is what a task sees. */
  private static String[] arguments(Path source, List<Path> libraries, Path classes)
      throws IOException {
    String classPath =
        Stream.concat(
                Stream.of(Job.class, KryoMessage.class)
                    .flatMap(type -> ClassPath.placeOf(type).stream()),
                libraries.stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments =
        new ArrayList<>(List.of("-g", "-proc:none", "-nowarn", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-cp", classPath, "-d", classes.toString()));
    arguments.addAll(List.of("-sourcepath", sourceRoot(source).toString()));
    if (Runtime.version().feature() > OLDEST_JAVA) {
      arguments.add("--release=" + OLDEST_JAVA);
    }
    arguments.add(source.toAbsolutePath().toString());
    return arguments.toArray(String[]::new);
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

  /** Returns the names of the jar's entries. */
  private static List<String> pack(Path classes, Path jar) throws IOException {
    try (Stream<Path> files = Files.walk(classes);
        JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      List<String> names =
          files
              .filter(Files::isRegularFile)
              .map(file -> classes.relativize(file).toString().replace(File.separatorChar, '/'))
              .sorted()
              .toList();
      for (String name : names) {
        out.putNextEntry(new JarEntry(name));
        Files.copy(classes.resolve(name), out);
      }
      return names;
    }
  }
}
