package dev.troupe.mapreduce.task.child;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.JobSpec;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of a child JVM. */
final class ChildCommand {

  /** Names of variables without which a JVM may fail to find files; others may hold secrets. */
  static final Set<String> ENVIRONMENT =
      Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "HOME", "TMPDIR", "SYSTEMROOT", "TEMP", "TMP");

  private ChildCommand() {}

  static List<String> of(JobSpec job, List<Path> classes, Path statusFile) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xmx" + job.heapMegabytes() + "m");
    // One thread works; a collector with threads of its own would only take processors from others.
    command.add("-XX:+UseSerialGC");
    command.add("-XX:+ExitOnOutOfMemoryError");
    // Standard output is for answers alone.
    command.add("-XX:+DisplayVMOutputToStderr");
    command.add("-XX:-UsePerfData");
    command.add("-Xshare:auto");
    // The same bytes and letters on all nodes, whatever their users prefer.
    command.add("-Dfile.encoding=UTF-8");
    command.add("-Duser.language=" + Locale.ENGLISH.getLanguage());
    command.add("-Duser.country=US");
    command.add("-Duser.timezone=UTC");
    command.add("-Djava.awt.headless=true");
    command.add("-cp");
    command.add(classPath(classes));
    command.add(ChildMain.class.getName());
    command.add(statusFile.toString());
    return command;
  }

  /** This module, what its messages are marked with, and the job's own classes. */
  private static String classPath(List<Path> classes) {
    Set<String> engine = new TreeSet<>();
    engine.add(place(ChildMain.class));
    engine.add(place(KryoMessage.class));
    return Stream.concat(
            engine.stream(), classes.stream().map(file -> file.toAbsolutePath().toString()))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String place(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the class path has no usable place of " + type, e);
    }
  }
}
