package dev.troupe.raft.kv.scripting;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.Slots;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The keys that one script may use in a store of several groups, where others may be elsewhere. */
final class ScriptReach {
  private final Set<byte[]> declared = new TreeSet<>(Arrays::compare);
  private final boolean sameSlot;
  private final Set<Integer> slots;
  private final Consumer<byte[]> load;

  /**
   * @param sameSlot see {@link dev.troupe.raft.kv.migration.Revision#REACHES_SLOTS}
   * @param load is told of an undeclared key before each use
   */
  ScriptReach(List<byte[]> keys, boolean sameSlot, Consumer<byte[]> load) {
    declared.addAll(keys);
    this.sameSlot = sameSlot;
    this.slots = sameSlot ? keys.stream().map(Slots::of).collect(Collectors.toSet()) : Set.of();
    this.load = load;
  }

  /** Throws if a command of the script is beyond it. */
  void admit(KvFootprint command) throws CommandException {
    List<byte[]> undeclared =
        command.keys().stream()
            .map(KvFootprint.Use::key)
            .filter(key -> !declared.contains(key))
            .toList();
    if (command.isOfWholeStore() || !undeclared.stream().map(Slots::of).allMatch(slots::contains)) {
      // A script can store this text, so the one of old entries must stay.
      throw new CommandException(
          "ERR in a store of several groups a script reaches only the keys in KEYS"
              + (sameSlot ? " and others with their hash tags" : ""));
    }
    undeclared.forEach(load);
  }
}
