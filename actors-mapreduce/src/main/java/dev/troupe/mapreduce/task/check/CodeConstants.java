package dev.troupe.mapreduce.task.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.JobClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds a string among the constants of a job's own classes. */
final class CodeConstants {

  private CodeConstants() {}

  /** Searches the job's jar; without one, the classes that share a source file with this one. */
  static boolean have(Class<?> job, String text) {
    // A class file has each constant behind its length.
    String constant = "\0" + (char) text.length() + text;
    try {
      for (String name : classFiles(job)) {
        try (InputStream in = job.getClassLoader().getResourceAsStream(name)) {
          if (in != null && new String(in.readAllBytes(), ISO_8859_1).contains(constant)) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException e) {
      throw new InvalidJobException("the job's classes cannot be read: " + e, e);
    }
  }

  private static List<String> classFiles(Class<?> job) throws IOException {
    if (job.getClassLoader() instanceof JobClassLoader ofJars) {
      Path own = Path.of(URI.create(ofJars.getURLs()[0].toString()));
      if (Files.isRegularFile(own)) {
        try (JarFile jar = new JarFile(own.toFile())) {
          return jar.stream()
              .map(JarEntry::getName)
              .filter(name -> name.endsWith(".class") && !name.startsWith("dev/troupe/mapreduce/"))
              .toList();
        }
      }
    }
    return Stream.of(job.getNestMembers())
        .map(type -> type.getName().replace('.', '/') + ".class")
        .toList();
  }
}
