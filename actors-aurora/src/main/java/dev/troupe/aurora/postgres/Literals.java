package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.Comparisons.Comparison;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The quoted literals of a statement that may stand for bytes, truth values, numbers or times, as
 * drivers write them. They become further parameters, so that the signature gives them types.
 *
 * @param sql the statement with these parameters
 * @param before the number of the statement's own
 */
record Literals(String sql, int before, List<String> texts) {
  static final Literals NONE = new Literals("", 0, List.of());

  /** Only a comparison needs the type of these, which SQLite reads. Midnight may be a date. */
  private static final Pattern READABLE =
      Pattern.compile(".{10}[ T](?!00:00:00)[0-9:.]+(Z|[-+]..:..)");

  private static final Pattern ZONED =
      Pattern.compile("(?s)\\d{4}-\\d\\d-\\d\\d(?![ T][0-9:.]+$).+");

  static Literals of(Command.Sql command) {
    String sql = command.statements().get(0);
    if (sql.indexOf('\'') < 0) {
      return NONE;
    }
    TokenEditor tokens = new TokenEditor(sql);
    Set<Integer> compared = compared(tokens);
    List<String> texts = new ArrayList<>();
    for (int at = 0; at < tokens.size(); at++) {
      String token = tokens.text(at);
      if (token.length() > 2
          && token.startsWith("'")
          && !(tokens.keyword(at - 1).equals("X") && tokens.touchesNext(at - 1))
          && !tokens.keyword(at + 1).equals("COLLATE")) {
        String text = token.substring(1, token.length() - 1).replace("''", "'");
        if (token.endsWith("'") && mayHaveType(text, compared.contains(at))) {
          texts.add(text);
          tokens.replace(at, at, "?" + (command.parameters() + texts.size()));
        }
      }
    }
    return texts.isEmpty() ? NONE : new Literals(tokens.edited(), command.parameters(), texts);
  }

  /** A comparison of constants alone, such as 1 = '1', keeps SQLite's answer. */
  private static Set<Integer> compared(TokenEditor tokens) {
    Set<Integer> values = new HashSet<>();
    for (Comparison it : Comparisons.of(tokens)) {
      if (!it.operands()
          .allMatch(
              side ->
                  tokens.text(side.first()).matches("(?s)['0-9].*")
                      && side.first() == side.last())) {
        it.operands().forEach(side -> values.addAll(side.values()));
      }
    }
    return values;
  }

  private static boolean mayHaveType(String text, boolean compared) {
    if (ZONED.matcher(text).matches()) {
      return compared || !READABLE.matcher(text).matches();
    }
    return Reading.TRUTH.matcher(text).matches()
        || Reading.BYTES.matcher(text).matches()
        || (compared && Reading.PRINTED_NUMBER.matcher(text).matches());
  }
}
