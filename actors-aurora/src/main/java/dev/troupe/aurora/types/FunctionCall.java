package dev.troupe.aurora.types;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** A call of one of SQLite's functions, with the types that it takes and gives. */
record FunctionCall(Instruction op) {
  /**
   * Each line has a result, the arguments, of which the last repeats, or the last two before a "*",
   * and the functions. The letters are Bit, Integer, Real, Number, Text, X for a blob, Date or
   * time, and Any; "_" takes "7" and 7 alike. A result that is a copy of an argument is marked with
   * "=", as is that argument; "+" is a calculation with it, and "-" a part of it.
   */
  private static final String TABLE =
      """
      B T like glob match json_valid
      I _ count row_number rank dense_rank random changes total_changes last_insert_rowid
      I T unicode json_array_length json_error_position
      I _ length octet_length instr
      I N sign ntile
      N DT unixepoch
      R DT julianday
      R _ percent_rank cume_dist bm25
      R N avg total round pi sqrt pow power exp ln log log2 log10 mod degrees radians
      R N sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh
      T T lower upper trim ltrim rtrim replace concat concat_ws group_concat string_agg unistr
      T TDT strftime
      T D timediff
      T DT date time datetime current_date current_time current_timestamp
      T T json json_type json_patch json_remove json_pretty sqlite_version
      T _ hex printf format highlight snippet
      T A typeof quote json_quote json_array
      T TA ->
      A TA ->>
      T TA* json_object json_group_object
      T TTA* json_set json_insert json_replace
      T A json_group_array
      T I char
      - =I substr substring
      X I randomblob zeroblob
      X T unhex jsonb
      A T json_extract
      + = sum abs ceil ceiling floor trunc
      = = min max nullif first_value last_value
      = =I nth_value
      = =I= lag lead
      """;

  private static final String[] UNKNOWN = {"A", "A"};
  private static final Map<String, String[]> BY_NAME = new HashMap<>();

  static {
    for (String line : TABLE.lines().toList()) {
      String[] words = line.split(" ", -1);
      IntStream.range(2, words.length).forEach(i -> BY_NAME.put(words[i], words));
    }
  }

  private String name() {
    return op.p4().substring(0, op.p4().lastIndexOf('('));
  }

  /** The registers of the arguments. */
  IntStream arguments() {
    return IntStream.range(op.p2(), op.p2() + (op.is("AggStep") ? op.p5() : count()));
  }

  /** EXPLAIN hides the count of a variadic call, but P1 has a bit for each constant argument. */
  private int count() {
    int declared = Integer.parseInt(op.p4(), name().length() + 1, op.p4().length() - 1, 10);
    int least = op.p2() == 0 ? 0 : letter(0, 0) == '=' ? 2 : 1;
    return declared >= 0
        ? declared
        : Math.max(least, Integer.SIZE - Integer.numberOfLeadingZeros(op.p1()));
  }

  /** Whether the argument decides the type of the result. */
  boolean passesOn(int register) {
    return letter(1, register - op.p2()) == '=';
  }

  Value.Derivation derivation() {
    return switch (letter(0, 0)) {
      case '+' -> Value.Derivation.CALCULATION;
      case '-' -> Value.Derivation.SUBSTRING;
      default -> Value.Derivation.COPY;
    };
  }

  SqlType result() {
    return type(letter(0, 0));
  }

  SqlType argument(int register) {
    return type(letter(1, register - op.p2()));
  }

  /** Whether its result is the same for the argument as text and as a number. */
  boolean ignoresType(int register) {
    return letter(1, register - op.p2()) == '_' || derivation() == Value.Derivation.SUBSTRING;
  }

  boolean readsTime(int register) {
    return letter(1, register - op.p2()) == 'D';
  }

  /** The traits of a parameter that is compared with its result. */
  Set<Trait> lends() {
    return name().matches("date(time)?|current_(date|timestamp)") ? Set.of(Trait.MOMENT) : Set.of();
  }

  private char letter(int word, int index) {
    String letters = BY_NAME.getOrDefault(name(), UNKNOWN)[word];
    int last = letters.length() - 1;
    if (letters.endsWith("*") && index >= last) {
      return letters.charAt(last - 2 + (index - last) % 2);
    }
    return letters.charAt(Math.min(index, last));
  }

  private static SqlType type(char letter) {
    return switch (letter) {
      case 'B' -> SqlType.BIT;
      case 'I' -> SqlType.INTEGER;
      case 'R' -> SqlType.REAL;
      case 'N' -> SqlType.NUMBER;
      case 'T', 'D' -> SqlType.TEXT;
      case 'X' -> SqlType.BLOB;
      case 'A' -> SqlType.ANY;
      default -> SqlType.NONE;
    };
  }
}
