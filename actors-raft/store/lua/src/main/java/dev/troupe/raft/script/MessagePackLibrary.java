package dev.troupe.raft.script;

import java.util.ArrayList;
import java.util.List;

/** {@code cmsgpack}, and how it writes values. Type codes are those of the MessagePack format. */
final class MessagePackLibrary {
  /** As in Redis, a table that lies deeper is written as nil. */
  private static final int MAX_NESTING = 16;

  static final Table TABLE =
      new Library()
          .function("pack", MessagePackLibrary::pack)
          .function("unpack", a -> unpack(a, 0, 0))
          .function("unpack_one", a -> unpack(a, 1, a.integer(2, 0)))
          .function("unpack_limit", a -> unpack(a, a.integer(2), a.integer(3, 0)))
          .build();

  private final Budget budget;
  private final Buffer out;

  private MessagePackLibrary(Budget budget) {
    this.budget = budget;
    out = new Buffer(budget);
  }

  private static Object pack(Args a) {
    if (a.count() == 0) throw a.bad(0, "MessagePack pack needs input.");
    MessagePackLibrary writer = new MessagePackLibrary(a.budget());
    for (Object value : a.values()) writer.write(value, 0);
    return writer.out.toString();
  }

  private static Object unpack(Args a, int limit, int offset) {
    Cursor in = new Cursor(a.string(1));
    if (offset < 0 || limit < 0)
      throw new ScriptError(
          "Invalid request to unpack with offset of " + offset + " and limit of " + limit + ".");
    if (offset > in.remaining())
      throw new ScriptError(
          "Start offset " + offset + " greater than input length " + in.remaining() + ".");
    in.at = offset;
    boolean all = limit == 0 && offset == 0;
    MessagePackReader reader = new MessagePackReader(in, a.budget());
    List<Object> values = new ArrayList<>();
    while (in.remaining() > 0 && (all || values.size() < limit)) values.add(reader.read());
    if (!all) values.add(0, in.remaining() == 0 ? -1.0 : in.at);
    return values.toArray();
  }

  private void write(Object value, int depth) {
    if (value instanceof Boolean truth) out.addByte(truth ? 0xc3 : 0xc2);
    else if (value instanceof Double number) number(number);
    else if (value instanceof String text) string(text);
    else if (value instanceof Table table && depth < MAX_NESTING) table(table, depth + 1);
    else out.addByte(0xc0);
  }

  private void number(double value) {
    if (value == Numbers.toLong(value)) integer((long) value);
    else if (value == (float) value) typed(0xca, Float.floatToIntBits((float) value), 4);
    else typed(0xcb, Double.doubleToLongBits(value), 8);
  }

  private void integer(long value) {
    if (value >= -32 && value < 128) {
      out.addByte((int) value);
      return;
    }
    int bits =
        value < 0 ? 65 - Long.numberOfLeadingZeros(~value) : 64 - Long.numberOfLeadingZeros(value);
    int order = 0;
    while ((8 << order) < bits) order++;
    typed((value < 0 ? 0xd0 : 0xcc) + order, value, 1 << order);
  }

  private void string(String text) {
    if (text.length() < 32) out.addByte(0xa0 + text.length());
    else if (text.length() < 256) typed(0xd9, text.length(), 1);
    else longHeader(0xda, text.length());
    out.add(text);
  }

  private void table(Table table, int depth) {
    List<Object[]> pairs = table.pairs(budget);
    boolean list = true;
    for (int i = 0; list && i < pairs.size(); i++) list = Table.index(pairs.get(i)[0]) == i + 1;
    if (pairs.size() < 16) out.addByte((list ? 0x90 : 0x80) + pairs.size());
    else longHeader(list ? 0xdc : 0xde, pairs.size());
    for (Object[] pair : pairs) {
      if (!list) write(pair[0], depth);
      write(pair[1], depth);
    }
  }

  private void longHeader(int typeFor16Bits, int length) {
    if (length < 65536) typed(typeFor16Bits, length, 2);
    else typed(typeFor16Bits + 1, length, 4);
  }

  private void typed(int type, long bits, int size) {
    out.addByte(type).addBinary(bits, size, true);
  }
}
