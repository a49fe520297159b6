package dev.troupe.raft.script;

import java.util.List;

/** Runs scripts against a store that has one command: it replies with its argument, as RESP. */
final class Scripts {
  static final ScriptEngine.Commands MIRROR = (argv, protocol) -> argv.get(0);

  private Scripts() {}

  static String run(String source) {
    return run(new ScriptEngine(), source, 1, new Budget());
  }

  static String run(ScriptEngine engine, String source, long seed, Budget budget) {
    return Values.text(
        engine.run(
            Values.bytes(source),
            List.of(Values.bytes("key")),
            List.of(Values.bytes("10")),
            seed,
            2,
            MIRROR,
            budget));
  }
}
