package dev.troupe.raft.script;

/** A Lua error, which {@code pcall} catches. */
final class ScriptError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Object value;
  private final boolean needsPosition;

  /** An error of the runtime. The script sees its position before the message. */
  ScriptError(String message) {
    this(message, true);
  }

  private ScriptError(Object value, boolean needsPosition) {
    super(null, null, false, false);
    this.value = value;
    this.needsPosition = needsPosition;
  }

  /** An error whose value reaches the script as it is. */
  static ScriptError of(Object value) {
    return new ScriptError(value, false);
  }

  Object value(String position) {
    return needsPosition ? position + value : value;
  }
}
