package dev.troupe.raft.script;

/** A function written in Java. */
final class Builtin implements LiveValues.Holder {
  @FunctionalInterface
  interface Body {
    /** Returns one value, or an array of values. */
    Object apply(Args args);
  }

  private final String name;
  private final Body body;
  private final Object[] held;

  /** {@code held} are the values that the body keeps alive. */
  Builtin(String name, Body body, Object... held) {
    this.held = held;
    this.name = name;
    this.body = body;
  }

  Object[] call(Run run, Object[] values) {
    Object result = body.apply(new Args(run, name, values));
    return result instanceof Object[] several ? several : new Object[] {result};
  }

  @Override
  public void showTo(LiveValues live) {
    live.addAll(held);
  }
}
