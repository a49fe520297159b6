package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Compiles the users' programs, whose sources are among the resources. */
final class JobSources {

  /** The class of the user's job for Troupe. */
  static final String WORD_COUNT = "UserWordCount";

  private JobSources() {}

  static String text(String file) throws IOException {
    try (InputStream in = JobSources.class.getResourceAsStream("/mapreduce-jobs/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Makes the jar with {@link #WORD_COUNT} in a folder. */
  static Path wordCountJar(Path folder) throws IOException {
    Path classes = compile(folder, System.getProperty("java.class.path"), WORD_COUNT, "Tokens");
    Path jar = folder.resolve("word-count.jar");
    run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), "."));
    return jar;
  }

  /** Compiles these classes into a subfolder, and returns that. */
  static Path compile(Path folder, String classPath, String... names) throws IOException {
    Path classes = folder.resolve("classes");
    Folders.empty(classes);
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
    for (String name : names) {
      String file = name + ".java";
      arguments.add(Files.writeString(folder.resolve(file), text(file)).toString());
    }
    run("javac", arguments);
    return classes;
  }

  private static void run(String name, List<String> arguments) throws IOException {
    ToolProvider tool =
        ToolProvider.findFirst(name)
            .orElseThrow(() -> new IOException("this Java has no " + name + ": install a JDK"));
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    if (tool.run(out, out, arguments.toArray(String[]::new)) != 0) {
      throw new IOException(name + " has failed: " + printed);
    }
  }
}
