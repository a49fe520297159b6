package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.InputReader;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.api.Reducer;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A job's description names its classes, and the journal keeps it. So a job that is accepted before
 * an upgrade, or submitted by an older client, fails if one of our own has moved or was renamed.
 */
class JournalledNamesTest {

  private static final Path PINNED = Path.of("src/test/resources/wire/class-names");
  private static final List<Class<?>> NAMED_IN_A_JOB =
      List.of(
          Job.class, Mapper.class, Reducer.class, Partitioner.class, Join.class, InputReader.class);

  @Test
  void eachClassThatAJobCanNameKeepsItsName() throws Exception {
    assertThat(classesThatAJobCanName())
        .as("add a new class to %s; never change or remove a line there", PINNED)
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(PINNED));
  }

  /** Begins at the sources, because a build's output may hold deleted classes. */
  private static List<String> classesThatAJobCanName() throws IOException, ClassNotFoundException {
    Path sources = Path.of("src/main/java");
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = sources.relativize(file).toString().replace(File.separatorChar, '.');
        if (!name.endsWith("package-info.java")) {
          Class<?> top =
              Class.forName(name.replaceFirst("\\.java$", ""), false, Job.class.getClassLoader());
          Stream.of(top.getNestMembers())
              .filter(JournalledNamesTest::canBeNamed)
              .forEach(type -> names.add(type.getName()));
        }
      }
    }
    return names;
  }

  /** The jobs of {@code task.child} only warm a JVM up, and are never submitted. */
  private static boolean canBeNamed(Class<?> type) {
    return !Modifier.isAbstract(type.getModifiers())
        && !type.isAnonymousClass()
        && !type.getPackageName().endsWith(".task.child")
        && NAMED_IN_A_JOB.stream().anyMatch(role -> role.isAssignableFrom(type));
  }
}
