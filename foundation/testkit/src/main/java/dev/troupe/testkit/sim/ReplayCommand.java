package dev.troupe.testkit.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Makes the replay hint of a simulation whose settings have none, from the test that is running.
 */
final class ReplayCommand {
  private static final String SEED = "-Dsim.seed={seed}";

  private ReplayCommand() {}

  /** A Maven command; outside JUnit or Maven, the option for the JVM alone. */
  static String ofRunningTest() {
    Optional<String> test =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.filter(ReplayCommand::isTest).findFirst())
            .map(
                frame ->
                    frame.getClassName().replaceAll(".*\\.", "") + "#" + frame.getMethodName());
    return test.map(name -> of(name, Path.of("").toAbsolutePath())).orElse(SEED);
  }

  /** The command is for the top folder of the build that {@code folder} belongs to. */
  static String of(String test, Path folder) {
    if (!hasPom(folder)) {
      return SEED;
    }
    Path top = folder;
    for (Path above = folder.getParent(); above != null; above = above.getParent()) {
      if (hasPom(above) && (above.equals(top.getParent()) || listsModule(above, top))) {
        top = above;
      }
    }
    String module =
        top.equals(folder)
            ? ""
            : " -pl " + top.relativize(folder) + " -am -Dsurefire.failIfNoSpecifiedTests=false";
    return "mvn test" + module + " -Dtest='" + test + "' " + SEED;
  }

  /** A module may lie in a folder that only groups modules, and has no POM of its own. */
  private static boolean listsModule(Path build, Path module) {
    String name = build.relativize(module).toString().replace('\\', '/');
    try {
      return Files.readString(build.resolve("pom.xml")).contains("<module>" + name + "</module>");
    } catch (IOException e) {
      return false; // The command then works from the module's own folder.
    }
  }

  private static boolean hasPom(Path folder) {
    return Files.exists(folder.resolve("pom.xml"));
  }

  /** Goes by the annotations' names, so that the simulation needs no JUnit. */
  private static boolean isTest(StackWalker.StackFrame frame) {
    return Arrays.stream(frame.getDeclaringClass().getDeclaredMethods())
        .filter(method -> method.getName().equals(frame.getMethodName()))
        .flatMap(method -> Arrays.stream(method.getAnnotations()))
        .anyMatch(
            annotation -> annotation.annotationType().getName().matches("org\\.junit\\..*Test"));
  }
}
