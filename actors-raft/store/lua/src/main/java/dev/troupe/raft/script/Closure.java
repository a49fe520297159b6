package dev.troupe.raft.script;

/** A function written in Lua, with the variables that it captured. */
final class Closure implements LiveValues.Holder {
  /** A captured variable: a register of a frame, until its block ends. */
  static final class Upvalue implements LiveValues.Holder {
    private Object[] slots;
    private int index;

    Upvalue(Object[] slots, int index) {
      this.slots = slots;
      this.index = index;
    }

    Object get() {
      return slots[index];
    }

    void set(Object value) {
      slots[index] = value;
    }

    @Override
    public void showTo(LiveValues live) {
      live.addRegisters(slots);
    }

    void close() {

      slots = new Object[] {get()};
      index = 0;
    }
  }

  final Code code;
  final Upvalue[] upvalues;

  Closure(Code code, Upvalue... upvalues) {
    this.code = code;
    this.upvalues = upvalues;
  }

  static Closure ofChunk(Code code, Table globals) {
    return new Closure(code, new Upvalue(new Object[] {globals}, 0));
  }

  @Override
  public void showTo(LiveValues live) {
    live.addAll(upvalues);
  }
}
