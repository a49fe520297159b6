package dev.troupe.aurora.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.aurora.differential.Work.Argument;
import dev.troupe.aurora.differential.Work.Kind;
import dev.troupe.aurora.differential.Work.Step;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Statements with their right answers, each of which leaves the tables as they were. */
record Cases(List<String> schema, List<Case> all) {
  private static final Pattern PARAMETER = Pattern.compile("\\{([A-Z]+) ([^}]*)}");
  private static final Map<String, Kind> KINDS =
      Map.of(
          "s",
          Kind.TEXT,
          "i",
          Kind.INTEGER,
          "f",
          Kind.REAL,
          "b",
          Kind.BOOLEAN,
          "x",
          Kind.BYTES,
          "n",
          Kind.NULL,
          "ts",
          Kind.INSTANT);

  /** Of several steps, the first that fails counts, or else the last. */
  record Case(List<Step> own, List<String> wanted) {
    Stream<Step> steps() {
      return isQuery()
          ? own.stream()
          : Stream.of(List.of(plain("BEGIN")), own, List.of(plain("ROLLBACK")))
              .flatMap(List::stream);
    }

    private boolean isQuery() {
      return own.size() == 1 && own.get(0).sql().startsWith("SELECT");
    }

    /** Takes the answers to its steps. */
    Answer answer(Iterator<Answer> answers) {
      List<Answer> all = steps().map(it -> answers.next()).toList();
      return all.stream()
          .filter(Answer::failed)
          .findFirst()
          .orElse(all.get(isQuery() ? 0 : own.size()));
    }

    String shown() {
      return own.stream()
          .map(it -> it.sql() + (it.arguments().isEmpty() ? "" : " " + it.arguments()))
          .collect(Collectors.joining("; "));
    }
  }

  record Score(int right, List<String> refused, List<String> wrong) {}

  static Step plain(String sql) {
    return new Step("cases", sql, List.of());
  }

  /** Draws so many combinations of {@code generated.sql}, and has native SQLite answer them. */
  static Cases generated(long seed, int combinations) throws IOException, SQLException {
    Map<String, List<String>> parts = new HashMap<>();
    List<String> section = new ArrayList<>();
    for (String line : Files.readAllLines(Work.FOLDER.resolve("generated.sql"))) {
      if (line.startsWith("== ")) {
        section = parts.computeIfAbsent(line.substring(3), it -> new ArrayList<>());
      } else if (!line.startsWith("--")) {
        section.add(line);
      }
    }
    List<String> lines = new ArrayList<>();
    for (String value : parts.get("values")) {
      String[] sides = value.split(" (?=\\{)", -1);
      for (String condition : parts.get("conditions")) {
        String filled = condition.replace("@", sides[0]).replace("?", sides[1]);
        parts.get("statements").forEach(it -> lines.add(it.replace("#", filled)));
      }
    }
    Collections.shuffle(lines, new Random(seed));
    List<Case> drawn =
        Stream.concat(parts.get("whole").stream(), lines.stream().limit(combinations))
            .map(Cases::parse)
            .toList();
    return new Cases(parts.get("schema"), drawn).answeredBySqlite();
  }

  static Case parse(String line) {
    return new Case(Stream.of(line.split(" => ", -1)).map(Cases::step).toList(), List.of());
  }

  private static Step step(String text) {
    List<Argument> arguments = new ArrayList<>();
    String sql =
        PARAMETER
            .matcher(text)
            .replaceAll(
                it -> {
                  arguments.add(new Argument(Kind.valueOf(it.group(1)), it.group(2)));
                  return "\\$" + arguments.size();
                });
    return new Step("cases", sql, arguments);
  }

  private Cases answeredBySqlite() throws SQLException {
    List<Step> steps = Stream.concat(schema.stream().map(Cases::plain), steps().stream()).toList();
    Iterator<Answer> answers =
        JdbcClient.run("jdbc:sqlite::memory:", steps).listIterator(schema.size());
    List<Case> answered = new ArrayList<>();
    for (Case it : all) {
      Answer answer = it.answer(answers);
      if (answer.failed()) {
        throw new IllegalStateException(it + ": " + answer.message());
      }
      answered.add(new Case(it.own(), answer.values()));
    }
    return new Cases(schema, answered);
  }

  /** Reads {@code setup.sql}, with a statement on each line, and {@code cases.json}. */
  static Cases read(Path folder) throws IOException {
    List<Case> all = new ArrayList<>();
    for (JsonNode it : new ObjectMapper().readTree(folder.resolve("cases.json").toFile())) {
      List<Argument> arguments = new ArrayList<>();
      it.get("params").forEach(each -> arguments.add(argument(each)));
      List<String> wanted = new ArrayList<>();
      it.get("want")
          .forEach(row -> row.forEach(v -> wanted.add(v.isNull() ? "null" : "text " + v.asText())));
      Step step = new Step("cases", it.get("sql").asText(), arguments);
      String check = it.get("check").asText();
      all.add(new Case(check.isEmpty() ? List.of(step) : List.of(step, plain(check)), wanted));
    }

    return new Cases(Files.readAllLines(folder.resolve("setup.sql")), all);
  }

  private static Argument argument(JsonNode it) {
    Kind kind = KINDS.get(it.get("t").asText());
    String text = it.get("v").asText();
    return new Argument(
        kind,
        switch (kind) {
          case BOOLEAN -> "" + text.equals("1");
          case INSTANT -> "" + Instant.ofEpochSecond(Long.parseLong(text));
          default -> text;
        });
  }

  List<Step> steps() {
    return all.stream().flatMap(Case::steps).toList();
  }

  Score score(List<Answer> given) {
    Iterator<Answer> answers = given.iterator();
    List<String> refused = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    for (Case it : all) {
      Answer answer = it.answer(answers);
      String shown = it.shown();
      if (answer.failed()) {
        refused.add(shown + ": " + answer.message().strip());
      } else if (!byValue(answer.values()).equals(byValue(it.wanted()))) {
        wrong.add(shown + " gives " + answer.values() + ", not " + it.wanted());
      }
    }
    return new Score(all.size() - refused.size() - wrong.size(), refused, wrong);
  }

  /** Many drivers give all values as text, so the statements show types with quote(). */
  private static List<String> byValue(List<String> tagged) {
    return tagged.stream()
        .map(it -> it.replaceFirst("^(text|number) ", "="))
        .map(it -> it.matches("=t(rue)?") ? "=1" : it.matches("=f(alse)?") ? "=0" : it)
        .map(
            it ->
                it.matches("=-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?")
                    ? "=" + new BigDecimal(it.substring(1)).stripTrailingZeros()
                    : it)
        .toList();
  }
}
