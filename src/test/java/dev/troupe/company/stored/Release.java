package dev.troupe.company.stored;

import dev.troupe.company.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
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
  Path jar() {
    return checkout.resolve("cluster-app/target/cluster-app.jar");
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
