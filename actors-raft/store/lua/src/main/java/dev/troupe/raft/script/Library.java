package dev.troupe.raft.script;

/** Builds a read-only table of functions, which all scripts share. */
final class Library {
  private final Budget budget = new Budget();
  private final Table table = new Table(budget);

  Library function(String name, Builtin.Body body) {
    return value(name, new Builtin(name, body));
  }

  Library value(String name, Object value) {
    table.set(name, value, budget);
    return this;
  }

  Table build() {
    return table.freeze();
  }
}
