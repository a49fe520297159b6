package dev.troupe.raft.script;

/**
 * Reads MessagePack. It allocates for the bytes that are there, not for lengths that they claim.
 */
final class MessagePackReader {
  private final Cursor in;
  private final Budget budget;
  private int depth;

  MessagePackReader(Cursor in, Budget budget) {
    this.in = in;
    this.budget = budget;
  }

  Object read() {
    budget.steps(3);
    int type = (int) integer(1, false);
    if (type < 0x80 || type >= 0xe0) return (double) (byte) type;
    if (type < 0xa0) return table(type & 0x0f, type < 0x90);
    if (type < 0xc0) return string(type & 0x1f);
    return switch (type) {
      case 0xc0 -> null;
      case 0xc2, 0xc3 -> type == 0xc3;
      case 0xca -> (double) Float.intBitsToFloat((int) integer(4, false));
      case 0xcb -> Double.longBitsToDouble(integer(8, false));
      case 0xcc, 0xcd, 0xce, 0xcf -> Numbers.fromUnsigned(integer(1 << (type - 0xcc), false));
      case 0xd0, 0xd1, 0xd2, 0xd3 -> (double) integer(1 << (type - 0xd0), true);
      case 0xd9, 0xda, 0xdb -> string(integer(1 << (type - 0xd9), false));
      case 0xdc, 0xdd -> table(integer(2 << (type - 0xdc), false), false);
      case 0xde, 0xdf -> table(integer(2 << (type - 0xde), false), true);
      default -> throw error("Bad data format in input.");
    };
  }

  private long integer(int size, boolean signed) {
    need(size);
    return in.binary(size, true, signed);
  }

  private String string(long length) {
    need(length);
    int start = in.at;
    in.at += (int) length;
    return budget.substring(in.text, start, in.at);
  }

  private Table table(long count, boolean withKeys) {
    Budget.checkDepth(++depth);
    Table table = new Table(budget);
    for (long i = 1; i <= count; i++) {
      Object key = withKeys ? read() : (Object) (double) i;
      if (key == null || key.equals(Double.NaN))
        throw error("table index is " + (key == null ? "nil" : "NaN"));
      table.set(key, read(), budget);
    }
    depth--;
    return table;
  }

  private void need(long bytes) {
    if (bytes > in.remaining()) throw error("Missing bytes in input.");
  }

  private ScriptError error(String message) {
    budget.unwind(depth);
    return new ScriptError(message);
  }
}
