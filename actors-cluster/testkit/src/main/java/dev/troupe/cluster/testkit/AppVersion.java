package dev.troupe.cluster.testkit;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One version of an application's classes, which the nodes of a {@link TroupeCluster} can run
 * beside another. Each start of a node loads the classes anew, and makes one object of the start
 * class by its public constructor, which takes the ActorSystem.
 */
public final class AppVersion {
  private final String startClass;
  private final List<Path> classPath;

  private AppVersion(String startClass, List<Path> classPath) {
    for (Path entry : classPath) {
      if (!Files.exists(entry)) {
        throw new IllegalArgumentException("there is no " + entry.toAbsolutePath());
      }
    }
    this.startClass = startClass;
    this.classPath = classPath;
  }

  /**
   * The classes and settings in these jars or folders, in front of the test's own. Without any, it
   * is the version on the test's class path. A start class from the test uses the version's classes
   * too.
   */
  public static AppVersion of(String startClass, Path... classPath) {
    return new AppVersion(startClass, List.of(classPath));
  }

  /**
   * Compiles the Java files below {@code sources} into the folder {@code classes}, against the
   * test's class path. Settings among the sources count too.
   *
   * @throws IllegalArgumentException with the compiler's messages
   */
  public static AppVersion compile(String startClass, Path sources, Path classes) {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    try (Stream<Path> all = Files.walk(sources);
        StandardJavaFileManager files =
            javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      List<String> options =
          List.of("-parameters", "-proc:none", "-d", Files.createDirectories(classes).toString());
      var units =
          files.getJavaFileObjectsFromPaths(
              all.filter(file -> file.toString().endsWith(".java")).toList());
      if (!javac.getTask(messages, files, null, options, null, units).call()) {
        throw new IllegalArgumentException(sources + " does not compile:\n" + messages);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return of(startClass, classes, sources);
  }

  ClassLoader newLoader() {
    ClassLoader test = Thread.currentThread().getContextClassLoader();
    return classPath.isEmpty() ? test : new VersionLoader(classPath, startClass, test);
  }

  /** Makes the start class' object, on a system that has a loader of this version. */
  Object start(ActorSystem<?> system) {
    ClassLoader loader = system.dynamicAccess().classLoader();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return loader.loadClass(startClass).getConstructor(ActorSystem.class).newInstance(system);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(startClass + " did not start: " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          startClass + " must be a public class with a public constructor for an ActorSystem", e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
