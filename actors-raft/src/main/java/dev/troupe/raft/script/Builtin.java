package dev.troupe.raft.script;

/** A function written in Java. */
final class Builtin {
  @FunctionalInterface
  interface Body {
    /** Returns one value, or an array of values. */
    Object apply(Args args);
  }

  private final String name;
  private final Body body;

  Builtin(String name, Body body) {
    this.name = name;
    this.body = body;
  }

  Object[] call(Run run, Object[] values) {
    Object result = body.apply(new Args(run, name, values));
    return result instanceof Object[] several ? several : new Object[] {result};
  }
}
