package dev.troupe.aurora.postgres;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.Functions;
import dev.troupe.aurora.postgres.Comparisons.Comparison;
import dev.troupe.aurora.postgres.Comparisons.Operand;
import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.tokens.TokenEditor;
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

  private static final Pattern ZONED = Pattern.compile("(?s)\\d{4}-\\d\\d-\\d\\d.+");
  private static final Pattern CLOCK = Pattern.compile("\\d\\d?:\\d\\d[0-9:.]*+");

  static Literals of(Command.Sql command) {
    String sql = command.statements().get(0);
    boolean defines = command.tag().startsWith("CREATE");
    if (sql.indexOf('\'') < 0) {
      return NONE;
    }
    TokenEditor tokens = new TokenEditor(sql);
    List<Operand> operands = operands(tokens);
    Set<Integer> compared = new HashSet<>();
    operands.forEach(it -> compared.addAll(it.values()));
    Set<Integer> alone = new HashSet<>();
    operands.stream().filter(it -> it.first() == it.last()).forEach(it -> alone.add(it.first()));
    boolean stores = command.tag().equals("INSERT") || command.tag().equals("UPDATE");
    List<String> texts = new ArrayList<>();
    // The target of ON CONFLICT must keep the text of its index.
    boolean inTarget = false;
    for (int at = 0; at < tokens.size(); at++) {
      String token = tokens.text(at);
      if (token.equalsIgnoreCase("CONFLICT") && tokens.keyword(at - 1).equals("ON")) {
        inTarget = true;
      } else if (token.equalsIgnoreCase("DO")) {
        inTarget = false;
      } else if (!inTarget
          && token.length() > 1
          && token.startsWith("'")
          && !(tokens.keyword(at - 1).equals("X") && tokens.touchesNext(at - 1))
          && !tokens.keyword(at + 1).equals("COLLATE")
          && !(tokens.text(at + 1).equals("AS")
              && tokens.text(at + 2).endsWith(Declarations.AS_TEXT))) {
        String text = tokens.unquoted(at);
        boolean typed;
        if (Reading.BOOLEAN.matcher(text).matches()) {
          typed = stores || compared.contains(at);
        } else if (defines) {
          typed = compared.contains(at) && isSpelled(text);
        } else {
          typed =
              mayHaveType(text, compared.contains(at))
                  || (tokens.size() <= Probe.SHORT
                      && (alone.contains(at)
                          ? isWord(tokens, at)
                          : Functions.UUID.matcher(text).matches()));
        }
        if (token.endsWith("'") && typed) {
          texts.add(text);
          tokens.replace(at, at, "?" + (command.parameters() + texts.size()));
        }
      }
    }
    return texts.isEmpty() ? NONE : new Literals(tokens.edited(), command.parameters(), texts);
  }

  /**
   * Any other operand may be bytes, or no number. SELECT 'a' IN t only asks, and SQLite's answer
   * stands.
   */
  private static boolean isWord(TokenEditor tokens, int at) {
    return !tokens.keyword(at).matches("'(-?INFINITY|NAN)'")
        && !(tokens.keyword(at - 1).equals("SELECT") && tokens.keyword(at + 1).matches("IN|NOT"));
  }

  /** Whether it may be bytes or a time with a zone. */
  private static boolean isSpelled(String text) {
    return Reading.BYTES.matcher(text).matches()
        || (ZONED.matcher(text).matches() && !Reading.LOCAL_TIME.matcher(text).matches());
  }

  /** A comparison of constants alone, such as 1 = '1', keeps SQLite's answer. */
  private static List<Operand> operands(TokenEditor tokens) {
    List<Operand> all = new ArrayList<>();
    for (Comparison it : Comparisons.of(tokens)) {
      if (!it.operands()
          .allMatch(
              side ->
                  tokens.text(side.first()).matches("(?s)['0-9].*")
                      && side.first() == side.last())) {
        it.operands().forEach(all::add);
        it.operands().forEach(side -> all.addAll(side.elements()));
      }
    }
    return all;
  }

  private static boolean mayHaveType(String text, boolean compared) {
    if (Reading.LOCAL_TIME.matcher(text).matches()) {
      return false;
    } else if (ZONED.matcher(text).matches()) {
      return compared || !READABLE.matcher(text).matches();
    } else if (CLOCK.matcher(text).matches()) {
      return compared || text.charAt(1) == ':';
    } else if (Functions.UUID.matcher(text).matches()) {
      return !text.matches("[0-9a-f]{8}(-[0-9a-f]++){4}");
    }
    return Reading.OTHER_TIME.matcher(text).matches()
        || Reading.BYTES.matcher(text).matches()
        || (compared && Reading.NUMBER.matcher(text).matches() && !text.equals("NaN"));
  }
}
