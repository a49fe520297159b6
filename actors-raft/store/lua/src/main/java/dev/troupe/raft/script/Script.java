package dev.troupe.raft.script;

import dev.troupe.raft.script.ScriptEngine.Checked;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A compiled script, or the reason why it is none.
 *
 * @param steps what compiling it took
 */
record Script(Checked checked, String sha, Code code, long steps) {
  static final int MAX_BYTES = 256 << 10;
  static final Script TOO_LONG =
      refused("Script exceeded the limit of " + MAX_BYTES + " bytes of source", 0);

  private static final Set<String> FLAGS =
      Set.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

  static Script compile(String source) {
    boolean shebang = source.startsWith("#!");
    int start = shebang ? source.indexOf('\n') : 0;
    if (start < 0) return refused("Invalid script shebang", source.length());
    Set<String> flags;
    try {
      flags = shebang ? flags(source.substring(0, start)) : Set.of();
    } catch (ScriptError e) {
      return refused(e.value(""), 4L * source.length());
    }
    Budget budget = new Budget();
    try {
      budget.steps(4L * start);
      Code code = Code.compile(source.substring(start), "user_script", budget);
      return new Script(
          new Checked(null, shebang, flags),
          ScriptEngine.sha1(Values.bytes(source)),
          code,
          budget.stepsTaken());
    } catch (ScriptError e) {
      return refused(
          "Error compiling script (new function): " + e.value(""),
          budget.stepsTaken() + Run.STEPS_PER_SYNTAX_ERROR);
    } catch (Budget.Exceeded e) {
      return refused(e.getMessage(), budget.stepsTaken());
    }
  }

  private static Set<String> flags(String line) {
    String[] words = line.split("\\s+");
    if (!words[0].equals("#!lua"))
      throw new ScriptError("Unexpected engine in script shebang: " + words[0]);
    List<String> flags = new ArrayList<>();
    for (String option : Arrays.asList(words).subList(1, words.length)) {
      if (!option.startsWith("flags="))
        throw new ScriptError("Unknown lua shebang option: " + option);
      String list = option.substring("flags=".length());
      if (!list.isEmpty()) flags.addAll(List.of(list.split(",", -1)));
    }
    for (String flag : flags) {
      if (!FLAGS.contains(flag))
        throw new ScriptError("Unexpected flag in script shebang: " + flag);
    }
    return Set.copyOf(flags);
  }

  static Script refused(Object why, long steps) {
    return new Script(new Checked("ERR " + why, false, Set.of()), null, null, steps);
  }
}
