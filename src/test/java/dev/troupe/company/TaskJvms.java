package dev.troupe.company;

import dev.troupe.mapreduce.cluster.MapReduceNode;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the tasks of a node in this JVM the class path and the archive of {@link QuickStart}. A
 * worker hands on what its own JVM has, so tasks would see the tests' classes and start without an
 * archive. No setting changes that.
 */
final class TaskJvms {
  private final String classPath = QuickStart.classPath();
  private final Path archive = QuickStart.archive();

  void giveTo(MapReduceNode node) throws ReflectiveOperationException {
    Object runner = get(((Optional<?>) get(node, "worker")).orElseThrow(), "runner");
    Method childJvms = runner.getClass().getDeclaredMethod("childJvms");
    childJvms.setAccessible(true);
    Object command;
    synchronized (runner) {
      command = get(get(childJvms.invoke(runner), "children"), "command");
    }

    List<Object> options = new ArrayList<>((List<?>) get(command, "options"));
    options.set(options.indexOf("-cp") + 1, classPath);
    options.add("-XX:SharedArchiveFile=" + archive);
    options.add("-Xlog:cds*=off,class+path=off");
    Stream<Path> jars = Stream.of(classPath.split(File.pathSeparator)).map(Path::of);
    field(command, "files").set(command, Stream.concat(jars, Stream.of(archive)).toList());
    field(command, "options").set(command, options);
  }

  private static Object get(Object owner, String name) throws ReflectiveOperationException {
    return field(owner, name).get(owner);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
