package dev.troupe.app.mapreduce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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

  private static final Pattern QUERY = Pattern.compile("\\bextends\\s+Query\\b");
  private static final Pattern ONE_IMPORT =
      Pattern.compile("(?m)^\\h*import\\s+dev\\.troupe\\.mapreduce\\.pipeline\\.\\*;");

  /** They have the types and the annotations of columns. */
  private static final String IMPLIED_IMPORTS =
      " import dev.troupe.mapreduce.api.*; import java.math.*; import java.time.*; import java.util.*;";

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
    Path compiled = withImpliedImports(source, folder).toAbsolutePath();
    if (javac.run(out, out, arguments(compiled, sourceRoot(source), libraries, classes)) != 0) {
      String text =
          messages
              .toString()
              .replace(compiled.toString(), source.toAbsolutePath().toString())
              .replace(IMPLIED_IMPORTS, "");
      throw new InvalidJobException(source + " does not compile:\n" + text.stripTrailing());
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

  /**
   * A copy of a {@code Query}'s file with more imports, as jshell adds some; else the file itself.
   * They join the line of the one import, so that all lines keep their numbers.
   */
  private static Path withImpliedImports(Path source, Path folder) throws IOException {
    String text = Files.readString(source, ISO_8859_1); // keeps any bytes
    if (!QUERY.matcher(text).find() || !ONE_IMPORT.matcher(text).find()) {
      return source;
    }
    Path copy = Files.createDirectory(folder.resolve("source")).resolve(source.getFileName());
    return Files.writeString(
        copy, ONE_IMPORT.matcher(text).replaceFirst("$0" + IMPLIED_IMPORTS), ISO_8859_1);
  }

  /** The class path is what a task sees. */
  private static String[] arguments(Path source, Path root, List<Path> libraries, Path classes) {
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
    arguments.addAll(List.of("-sourcepath", root.toString()));
    if (Runtime.version().feature() > OLDEST_JAVA) {
      arguments.add("--release=" + OLDEST_JAVA);
    }
    arguments.add(source.toString());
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
