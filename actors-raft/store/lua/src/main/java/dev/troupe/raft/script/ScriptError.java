package dev.troupe.raft.script;

/** A Lua error, which {@code pcall} catches. */
final class ScriptError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Object value;
  private final boolean needsPosition;
  private boolean ofLimit;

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

  /** An error of the compiler for code that Redis' compiler may take. */
  static ScriptError ofLimit(String message) {
    ScriptError error = of(message);
    error.ofLimit = true;
    return error;
  }

  boolean isOfLimit() {
    return ofLimit;
  }

  /** The same with its position. */
  ScriptError at(String position) {
    return ofLimit ? ofLimit(position + value) : of(value(position));
  }

  Object value(String position) {
    return needsPosition ? position + value : value;
  }
}
