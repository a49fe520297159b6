package dev.troupe.aurora.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Draws tables and statements over dates, times and numerics from the grammar {@code typed.sql}.
 */
final class TypedStatements {
  /** The statements that share one drawing of the rows. */
  static final int ROUND = 2_000;

  private static final Pattern RULE = Pattern.compile("<([a-z-]+)>");
  private static final int DEEPEST = 5;

  private final Map<String, List<String>> rules = new HashMap<>();
  private final Random random;

  TypedStatements(long seed) throws IOException {
    random = new Random(seed);
    List<String> rule = new ArrayList<>();
    for (String line : Files.readAllLines(Work.FOLDER.resolve("typed.sql"))) {
      if (line.startsWith("== ")) {
        rule = rules.computeIfAbsent(line.substring(3), it -> new ArrayList<>());
      } else if (!line.startsWith("--")) {
        rule.addAll(List.of(line.split(" \\| ", -1)));
      }
    }
  }

  Cases round(int statements) {
    return new Cases(
        rules.get("schema").stream().map(it -> expand(it, 0, "")).toList(),
        Stream.generate(this::statement).limit(statements).toList());
  }

  private Cases.Case statement() {
    return Cases.parse(expand("<statement>", 0, any(rules.get("types"))));
  }

  private String expand(String text, int depth, String type) {
    return RULE.matcher(text.replace("@", type))
        .replaceAll(it -> Matcher.quoteReplacement(draw(it.group(1), depth, type)));
  }

  /** A rule with leaves takes one of those, the more likely the deeper it stands. */
  private String draw(String name, int depth, String type) {
    if (rules.containsKey(name + "-leaf") && random.nextInt(DEEPEST) < depth) {
      return draw(name + "-leaf", depth, type);
    }
    String own = rules.get("types").contains(name) ? name : type;
    return expand(any(rules.get(name)), depth + (rules.containsKey(name + "-leaf") ? 2 : 0), own);
  }

  private String any(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}
