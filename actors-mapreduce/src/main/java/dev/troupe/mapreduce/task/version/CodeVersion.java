package dev.troupe.mapreduce.task.version;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Keeps a job from the class path to the code that its submitter has. The job names its classes and
 * their hash, and a task whose loader gives another hash does not begin.
 */
public final class CodeVersion {
  /** The parameter with the hash, and behind it the names of the classes. */
  public static final String PARAMETER = "job.code.version";

  private static final String OTHER = "has another version of the job's classes";

  /** A loader keeps its classes, so each hash is computed once. */
  private static final Map<ClassLoader, Map<List<String>, String>> HASHES = new WeakHashMap<>();

  private CodeVersion() {}

  /** The job with the version of those of these classes that are the user's. */
  public static JobSpec stamp(JobSpec job, Collection<String> classes, ClassLoader loader) {
    List<String> roots =
        classes.stream()
            .filter(name -> CodeHash.isUsers(name, loader))
            .distinct()
            .sorted()
            .toList();
    if (roots.isEmpty()) {
      return job;
    }
    return job.withParameter(PARAMETER, hash(roots, loader) + " " + String.join(" ", roots));
  }

  /** Throws an {@link InvalidJobException} if the loader has another version than the job. */
  public static void check(JobSpec job, ClassLoader loader) {
    String version = job.parameters().get(PARAMETER);
    if (version == null) {
      return;
    }
    List<String> words = List.of(version.split(" "));
    List<String> roots = words.subList(1, words.size());
    if (!hash(roots, loader).equals(words.get(0))) {
      throw new InvalidJobException(
          "the worker %s (%s, or what they use) than the member that submitted it. Submit it again when the deployment has ended"
              .formatted(OTHER, String.join(", ", roots)));
    }
  }

  /** Whether a task's failure is that of {@link #check}, so that another worker may succeed. */
  public static boolean isRefusal(String failure) {
    return failure.contains(OTHER);
  }

  private static synchronized String hash(List<String> roots, ClassLoader loader) {
    return HASHES
        .computeIfAbsent(loader, first -> new HashMap<>())
        .computeIfAbsent(roots, first -> CodeHash.of(roots, loader));
  }

  /**
   * The first two parts of the package in a class's internal name, such as {@code com/example/}.
   */
  public static String authorOf(String name) {
    int first = name.indexOf('/');
    return name.substring(0, Math.max(first, name.indexOf('/', first + 1)) + 1);
  }
}
