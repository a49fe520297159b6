package dev.troupe.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No node warns of its default settings, whichever roles {@code --with} adds. */
@Tag("slow")
@Tag("processes")
class DefaultsFitTest {
  private record Jvm(long megabytes, int processors) {}

  @TempDir Path folder;

  private final Map<Jvm, Set<String>> nodes =
      new TreeMap<>((a, b) -> a.toString().compareTo(b.toString()));

  private static List<List<String>> combinations() {
    List<List<String>> all = new ArrayList<>(List.of(List.of()));
    for (String role : ServiceSpecs.all().map(ServiceSpec::role).toList()) {
      if (!ServiceCatalog.usual().contains(role)) {
        all.addAll(
            all.stream()
                .map(some -> Stream.concat(some.stream(), Stream.of(role)).toList())
                .toList());
      }
    }
    assertThat(all).hasSizeGreaterThanOrEqualTo(32);
    return all;
  }

  private void add(long megabytes, int processors, String kind, List<String> roles) {
    nodes
        .computeIfAbsent(new Jvm(megabytes, processors), jvm -> new TreeSet<>())
        .add(kind + ":" + String.join(",", roles));
  }

  @Test
  void underUp() throws Exception {
    for (long gigabytes : List.of(2L, 64L)) {
      DefaultHeap heap = DefaultHeap.of(folder, 4, gigabytes << 30);
      for (List<String> roles : combinations()) {
        add(DefaultHeap.withRoles(heap.voter(), 8, roles), 8, "voter", roles);
        add(DefaultHeap.withRoles(heap.worker(), 8, roles), 8, "worker", roles);
      }
    }
    assertAllFit();
  }

  @Test
  void afterInit() throws Exception {
    for (List<String> roles : combinations()) {
      long min = roles.containsAll(List.of("aurora", "vm")) ? 5_800 : 3_800;
      for (String kind : List.of("voter", "worker")) {
        add(DefaultHeap.ofSingleNode(min << 20, 4, roles), 4, kind, roles);
        add(DefaultHeap.ofSingleNode(256L << 30, 96, roles), 96, kind, roles);
      }
    }
    assertAllFit();
  }

  private void assertAllFit() throws Exception {
    List<String> warnings = new ArrayList<>();
    for (Map.Entry<Jvm, Set<String>> same : nodes.entrySet()) {
      probe(same.getKey(), same.getValue()).forEach(line -> warnings.add(same.getKey() + line));
    }
    assertThat(warnings).isEmpty();
  }

  private List<String> probe(Jvm jvm, Set<String> some) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + jvm.megabytes() + "m",
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=" + jvm.processors(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-cp",
                System.getProperty("java.class.path"),
                BudgetProbe.class.getName()));
    command.addAll(some);
    Path out = folder.resolve("out");
    Process probe =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(out.toFile()).start();
    try {
      assertThat(probe.waitFor(2, TimeUnit.MINUTES)).isTrue();
      List<String> lines = Files.readAllLines(out, StandardCharsets.UTF_8);
      assertThat(probe.exitValue()).as("%s", lines).isZero();
      return lines.stream().filter(line -> line.contains(" lacks ")).toList();
    } finally {
      probe.destroyForcibly();
    }
  }
}
