package dev.troupe.mapreduce.task.reuse;

import dev.troupe.mapreduce.task.JobClassLoader;
import java.lang.reflect.Modifier;
import java.security.Permission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges a job by the classes that it has used. Much of the JDK keeps state for the whole process
 * that nobody can list or reset: JDBC's drivers, loggers, security providers, the network's
 * defaults. So only the parts named here pass, which have none beyond {@link JvmState}.
 */
final class ClassRules {

  private static final Set<String> PACKAGES =
      Set.of(
          "java.io",
          "java.lang",
          "java.lang.annotation",
          "java.lang.constant",
          "java.lang.invoke",
          "java.lang.ref",
          "java.lang.reflect",
          "java.lang.runtime",
          "java.math",
          "java.nio",
          "java.nio.charset",
          "java.nio.file",
          "java.nio.file.attribute",
          "java.text",
          "java.time",
          "java.time.chrono",
          "java.time.format",
          "java.time.temporal",
          "java.time.zone",
          "java.util",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.concurrent.locks",
          "java.util.function",
          "java.util.jar",
          "java.util.random",
          "java.util.regex",
          "java.util.stream",
          "java.util.zip",
          "java.security.spec",
          "javax.crypto",
          "javax.crypto.spec",
          "jdk.internal.reflect");

  /** Each of these is in one of those packages, and sets something for the whole process. */
  private static final Set<String> EXCEPTIONS =
      Set.of(
          "java.io.ObjectInputFilter$Config",
          "java.lang.SecurityManager",
          "java.lang.ThreadGroup",
          "java.nio.file.FileSystems",
          "java.time.zone.ZoneRulesProvider");

  private static final Set<String> CLASSES =
      Set.of(
          "java.net.InetAddress",
          "java.net.URI",
          "java.net.URL",
          "java.net.URLDecoder",
          "java.net.URLEncoder",
          "java.nio.channels.Channels",
          "java.nio.channels.FileChannel",
          "java.nio.channels.FileChannel$MapMode",
          "java.security.AccessController",
          "java.security.MessageDigest",
          "java.security.SecureRandom",
          "java.sql.Date",
          "java.sql.Time",
          "java.sql.Timestamp");

  private ClassRules() {}

  /** Names a class through which the job may have left something. */
  static Optional<String> trace(JobClassLoader loader) {
    List<Class<?>> used = loader.used();
    return used.stream()
        .filter(type -> type.getModule().isNamed() && !keepsNothing(type))
        .map(type -> "whatever " + type.getName() + " keeps")
        .min(String::compareTo)
        .or(
            () ->
                used.stream()
                    .filter(type -> loader.equals(type.getClassLoader()))
                    .flatMap(type -> nativeCode(type).stream())
                    .findFirst());
  }

  private static boolean keepsNothing(Class<?> ofJdk) {
    String name = ofJdk.getName();
    return ofJdk.isInterface()
        || ofJdk.isEnum()
        || Throwable.class.isAssignableFrom(ofJdk)
        || Permission.class.isAssignableFrom(ofJdk)
        || CLASSES.contains(name)
        || (PACKAGES.contains(ofJdk.getPackageName()) && !EXCEPTIONS.contains(name));
  }

  private static Optional<String> nativeCode(Class<?> own) {
    try {
      return Stream.of(own.getDeclaredMethods())
          .filter(method -> Modifier.isNative(method.getModifiers()))
          .findAny()
          .map(any -> "the native code of " + own.getName());
    } catch (LinkageError e) {
      return Optional.of(own.getName() + ", which cannot be searched for native code: " + e);
    }
  }
}
