package dev.troupe.raft.kv.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers the commands of one type. */
record Declarations(String group, Map<String, Command> all) {
  /** Flags in capitals are {@link Command.Trait}s. */
  void add(
      String name, int arity, String flags, KeySpec keys, String summary, Command.Action action) {
    Map<Boolean, List<String>> words =
        Stream.of(flags.split(" "))
            .collect(Collectors.partitioningBy(flag -> Character.isUpperCase(flag.charAt(0))));
    Set<Command.Trait> traits = EnumSet.noneOf(Command.Trait.class);
    words.get(true).forEach(trait -> traits.add(Command.Trait.valueOf(trait)));
    List<String> shown = new ArrayList<>(words.get(false));
    if (keys.countAt() != 0) {
      shown.add("movablekeys");
    }
    all.put(
        name, new Command(name, arity, List.copyOf(shown), traits, keys, group, summary, action));
  }

  /** For a command whose only key follows its name. */
  void add(String name, int arity, String flags, String summary, Command.Action action) {
    add(name, arity, flags, KeySpec.ONE, summary, action);
  }
}
