package dev.troupe.bench.launch;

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

/**
 * Programs whose sources are among the resources, since the build lacks their libraries.
 *
 * @param resources the folder that has them
 */
public record Sources(String resources) {

  /** One of its files. */
  public String text(String file) throws IOException {
    try (InputStream in = Sources.class.getResourceAsStream(resources + "/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Compiles these classes into a subfolder, and returns that. */
  public Path compile(Path folder, String classPath, String... names) throws IOException {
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

  /** Runs a tool of the JDK. */
  public static void run(String name, List<String> arguments) throws IOException {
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
