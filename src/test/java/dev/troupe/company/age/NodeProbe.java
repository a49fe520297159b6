package dev.troupe.company.age;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Measures a running node from outside, with the tools of Linux and the JDK. */
public record NodeProbe(Place node) {

  public long pid() {
    return LocalCluster.process(node).orElseThrow().pid();
  }

  /**
   * The live objects by class. The JVM's serial collector leaves dead room, which counts as arrays,
   * except in every fourth full collection.
   */
  public String histogram() throws IOException, InterruptedException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    Path commands = node.data().resolveSibling("jcmd.txt");
    Files.writeString(commands, "GC.class_histogram\n".repeat(4));
    String all = run(jcmd.toString(), Long.toString(pid()), "-f", commands.toString());
    return Stream.of(all.split("(?= num +#instances)"))
        .skip(1)
        .min(Comparator.comparingLong(NodeProbe::liveBytes))
        .orElseThrow();
  }

  public static long liveBytes(String histogram) {
    return lastNumber(histogram.lines().filter(line -> line.startsWith("Total")).toList().get(0));
  }

  public static long bytesInByteArrays(String histogram) {
    String line = histogram.lines().filter(one -> one.contains(" [B ")).toList().get(0);
    return lastNumber(line.substring(0, line.indexOf("[B")).strip());
  }

  /** How many objects there are of the classes of a package and those below it. */
  public static long objectsOf(String histogram, String packageName) {
    return histogram
        .lines()
        .filter(line -> line.contains(" " + packageName + "."))
        .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
        .sum();
  }

  /** The sum of a metric over its labels. */
  public long metric(String name) throws IOException {
    try (InputStream in = URI.create(node.page() + "metrics").toURL().openStream()) {
      List<String> lines =
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
              .toList();
      assertThat(lines).as(name).isNotEmpty();
      return lines.stream().mapToLong(NodeProbe::lastNumber).sum();
    }
  }

  private static long lastNumber(String line) {
    return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
  }

  public long threads() throws IOException {
    return entries("task");
  }

  public long openFiles() throws IOException {
    return entries("fd");
  }

  private long entries(String folder) throws IOException {
    try (Stream<Path> all = Files.list(Path.of("/proc", Long.toString(pid()), folder))) {
      return all.count();
    }
  }

  /**
   * The room in KiB of each file and folder of the node, by its path there. The node must stand
   * still.
   */
  public Map<String, Long> space() throws IOException, InterruptedException {
    Map<String, Long> space = new TreeMap<>();
    run("find", node.data().toString(), "-printf", "%P %k\\n")
        .lines()
        .forEach(line -> space.put(line.substring(0, line.lastIndexOf(' ')), lastNumber(line)));
    return space;
  }

  /** Returns what the program prints; fails unless its status is 0. */
  public static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    return output;
  }
}
