package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of a release, from its built checkout. */
final class Release {
  private final Path checkout;
  private final ClassLoader classes;

  Release(Path checkout) throws IOException {
    this.checkout = checkout;
    URL[] jars = {jar().toUri().toURL()};
    this.classes = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
  }

  /** Returns the jar whose manifest names all the others. */
  private Path jar() {
    return checkout.resolve("cluster-app/target/cluster-app.jar");
  }

  /** Returns the release's jars, and those of Cluster Sharding, which an application adds. */
  String classPath() {
    Stream<String> sharding =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.contains("pekko-cluster-sharding"));
    return Stream.concat(Stream.of(jar().toString()), sharding)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Compiles a class of these tests, with those that it uses, against the release into a jar. */
  void compile(Class<?> program, Path jar) {
    String classes = jar.resolveSibling("classes").toString();
    String source = "java/" + program.getName().replace('.', '/') + ".java";
    String path = "--class-path=" + classPath();
    tool("javac", "-proc:none", "--release=17", path, "--source-path=java", "-d", classes, source);
    tool("jar", "--create", "--no-manifest", "--file=" + jar, "-C", classes, ".");
  }

  private static void tool(String name, String... arguments) {
    ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
    assertThat(tool.run(System.out, System.err, arguments)).as(name).isZero();
  }

  Cli.Running start(List<String> arguments) {
    Stream<String> command = Stream.concat(Stream.of(checkout + "/troupe"), arguments.stream());
    return Cli.start(new ProcessBuilder(command.toList()));
  }

  /** Runs a client's command in this JVM, which saves the start of one. */
  Cli.Outcome execute(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(classes);
    try {
      Class<?> troupe = classes.loadClass("dev.troupe.app.cli.TroupeCommand");
      Object line = troupe.getMethod("commandLine").invoke(null);
      call(line, "setOut", new PrintWriter(out, true));
      call(line, "setErr", new PrintWriter(err, true));
      int status = (int) call(line, "execute", arguments.toArray(String[]::new));
      return new Cli.Outcome(status, out.toString(), err.toString());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot run the command line of " + checkout, e);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private static Object call(Object target, String method, Object argument)
      throws ReflectiveOperationException {
    return target.getClass().getMethod(method, argument.getClass()).invoke(target, argument);
  }
}
