package dev.troupe.mapreduce.task.child;

import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.task.NativeText;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line of a child JVM. It names no job, so a JVM can start before its job is known. The
 * class path is the node's, which the node's class archive demands; a job's jar is loaded later.
 */
final class ChildCommand {

  /** Names of variables without which a JVM may fail to find files; others may hold secrets. */
  private static final Set<String> ENVIRONMENT =
      Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "HOME", "SYSTEMROOT");

  private static final List<String> OPTIONS =
      List.of(
          // One thread works; a collector with threads of its own would take processors from
          // others.
          "-XX:+UseSerialGC",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-Xshare:auto",
          // At a random address each JVM would copy and rewrite the whole archive of classes.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // For SystemClassPath.
          "--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED",
          // Else Java 24 and later warn of the codecs in a task's log.
          "--enable-native-access=ALL-UNNAMED",
          "-Dsun.misc.unsafe.memory.access=allow",
          // The same bytes and letters on all nodes, whatever their users prefer.
          "-Dfile.encoding=UTF-8",
          "-Duser.language=en",
          "-Duser.country=US",
          "-Duser.timezone=UTC",
          "-Djava.awt.headless=true");

  private static final String ARCHIVE = "-XX:SharedArchiveFile=";
  private static final String LAST_COMPILER = "-XX:TieredStopAtLevel=";
  private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

  /** A heap that has to grow is collected whole each time. What is never used takes no memory. */
  private static final int MAX_INITIAL_MEGABYTES = 512;

  private final List<String> options = new ArrayList<>(OPTIONS);

  /** Entries with a colon in their path, which {@code -cp} would cut in two. */
  private final List<String> addedLater;

  private final List<Path> files = new ArrayList<>();

  /** With these entries before those of the node. */
  ChildCommand(List<Path> classPath) {
    List<String> archive = classArchive();
    List<Path> engine =
        Stream.of(ChildMain.class, KryoMessage.class, LocalReplica.class)
            .flatMap(type -> ClassPath.placeOf(type).stream())
            .toList();
    // The engine is found sooner at the front, but an archive demands the node's order.
    Map<Boolean, List<String>> entries =
        Stream.of(
                archive.isEmpty() ? engine : List.<Path>of(),
                classPath,
                ClassPath.of(ChildMain.class.getClassLoader()),
                engine)
            .flatMap(List::stream)
            .map(entry -> entry.toAbsolutePath().toString())
            .distinct()
            .collect(Collectors.partitioningBy(entry -> entry.contains(File.pathSeparator)));
    addedLater = entries.get(true);
    options.addAll(archive);
    entries.values().forEach(some -> some.forEach(entry -> files.add(Path.of(entry))));
    archive.stream().limit(1).forEach(it -> files.add(Path.of(it.substring(ARCHIVE.length()))));
    options.addAll(CompilerHints.options());
    // A node that does without the better compiler, as in a test, expects only short tasks too.
    nodesOption(LAST_COMPILER).ifPresent(options::add);
    if (hasHugePages()) {
      options.add("-XX:+UseTransparentHugePages"); // sorting reads all over its buffer
    }
    options.addAll(List.of("-cp", String.join(File.pathSeparator, entries.get(false))));
  }

  /** The node's own. A JVM that cannot use it does without, and must not fill logs with that. */
  private static List<String> classArchive() {
    return nodesOption(ARCHIVE)
        .map(option -> Path.of(option.substring(ARCHIVE.length())).toAbsolutePath())
        .map(archive -> List.of(ARCHIVE + archive, "-Xlog:cds*=off,class+path=off"))
        .orElse(List.of());
  }

  private static Optional<String> nodesOption(String prefix) {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith(prefix))
        .reduce((first, last) -> last);
  }

  /** The class path and the archive. */
  List<Path> files() {
    return files;
  }

  private static boolean hasHugePages() {
    try {
      return !Files.readString(HUGE_PAGES).contains("[never]");
    } catch (IOException notLinux) {
      return false;
    }
  }

  /**
   * A JVM whose standard error goes where its standard output does.
   *
   * @param temporary its working folder, and that of its temporary files
   */
  ProcessBuilder builder(
      int heapMegabytes, boolean warmUp, Path temporary, Path statusFile, Path socket) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xms" + Math.min(heapMegabytes, MAX_INITIAL_MEGABYTES) + "m");
    command.add("-Xmx" + heapMegabytes + "m");
    command.add("-Djava.io.tmpdir=" + temporary);
    command.addAll(options);
    command.add(ChildMain.class.getName());
    command.addAll(List.of(socket.toString(), statusFile.toString(), Boolean.toString(warmUp)));
    command.addAll(addedLater);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().retainAll(ENVIRONMENT);
    if (NativeText.isAscii()) {
      builder.environment().put("LC_ALL", NativeText.UTF8_LOCALE);
    }
    for (String name : List.of("TMPDIR", "TEMP", "TMP")) {
      builder.environment().put(name, temporary.toString());
    }
    return builder.directory(temporary.toFile()).redirectErrorStream(true);
  }
}
