package com.example.words;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.testkit.process.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged jar three times, with its own application.conf but for ports and folders. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThreeProcessesIT {
  private final List<Integer> ports = FreePorts.find(3);
  private final Map<Integer, Process> nodes = new ConcurrentHashMap<>();

  @TempDir Path folder;

  @Test
  void countsWordsBeforeAndAfterTheMastersNodeIsKilled() throws IOException {
    for (int port : ports) {
      nodes.put(port, start(port));
    }

    List<String> first = count(nodes.get(ports.get(0)), "To be, or not to be");
    assertEquals(List.of("be\t2", "not\t1", "or\t1", "to\t2"), first.subList(0, first.size() - 1));

    String last = first.get(first.size() - 1);
    int master = Integer.parseInt(last.substring(last.lastIndexOf('-') + 1));
    nodes.remove(master).destroyForcibly().onExit().join();

    List<String> second = count(nodes.values().iterator().next(), "rose, rose, rose");
    assertEquals(List.of("rose\t3"), second.subList(0, second.size() - 1));
  }

  private Process start(int port) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.add("-Dtroupe.cluster.data=" + folder.resolve("node-" + port));
    command.add("-Dpekko.remote.artery.canonical.port=" + port);
    for (int seed = 0; seed < ports.size(); seed++) {
      command.add(
          "-Dpekko.cluster.seed-nodes." + seed + "=pekko://words@127.0.0.1:" + ports.get(seed));
    }
    command.addAll(List.of("-jar", "target/word-count.jar"));
    return new ProcessBuilder(command)
        .redirectError(Path.of("target", "node-" + ports.indexOf(port) + ".log").toFile())
        .start();
  }

  /** The node's answer: the counts, and a line that names the master. */
  private List<String> count(Process node, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("text"), text);
    node.outputWriter().append(file + "\n").flush();
    List<String> answer = new ArrayList<>();
    BufferedReader output = node.inputReader();
    String line = output.readLine();
    for (; line != null && !line.matches("(Not c|C)ounted[ :].*"); line = output.readLine()) {
      if (line.matches("\\w+\\t\\d+")) {
        answer.add(line);
      }
    }
    assertTrue(line != null && line.startsWith("Counted file"), line + "; see target/node-*.log");
    answer.add(line);
    return answer;
  }

  @AfterEach
  void killAll() {
    nodes.values().forEach(node -> node.destroyForcibly().onExit().join());
  }
}
