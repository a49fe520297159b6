package dev.troupe.company.checks;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What a test needs beyond a JVM, as its source and those of its helpers show it. */
final class Needs {
  /** The tag of each need, and the code by which it shows. */
  static final Map<String, Pattern> SIGNS =
      Map.of(
          "cluster", Pattern.compile("TroupeCluster\\.ofVoters|RealCluster\\.of\\(|NodeRuntime\\("),
          "processes",
              Pattern.compile(
                  "new (ProcessBuilder|Postgres)\\(|JavaProcess\\.of\\(|MutantJvm\\.output"),
          "root", Pattern.compile("\"-t\", \"tmpfs\""),
          "client",
              Pattern.compile(
                  "install-test-(tools|drivers)|\"needs (openssl|redis-cli)|new Postgres\\("));

  private final Map<String, List<TestSource>> helpersByName;

  Needs(List<TestSource> all) {
    helpersByName =
        all.stream().filter(source -> !source.isTest()).collect(groupingBy(TestSource::simpleName));
  }

  Set<String> of(TestSource test) {
    Set<String> needs = new TreeSet<>();
    Set<String> seen = new HashSet<>();
    Deque<TestSource> open = new ArrayDeque<>(List.of(test));
    while (!open.isEmpty()) {
      TestSource source = open.pop();
      SIGNS.forEach(
          (need, sign) -> {
            if (sign.matcher(source.code()).find()) {
              needs.add(need);
            }
          });
      for (String name : source.typeNames()) {
        helpersByName.getOrDefault(name, List.of()).stream()
            .filter(helper -> source.sees(helper) && seen.add(helper.path()))
            .forEach(open::add);
      }
    }
    return needs;
  }
}
