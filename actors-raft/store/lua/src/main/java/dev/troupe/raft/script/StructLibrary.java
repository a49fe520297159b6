package dev.troupe.raft.script;

import java.util.ArrayList;
import java.util.List;

/** {@code struct}: binary records. Native sizes and byte order are those of x86-64 everywhere. */
final class StructLibrary {
  private static final int MAX_BYTES_IN_REDIS = 32;

  static final Table TABLE =
      new Library()
          .function("pack", a -> new StructLibrary(a).pack())
          .function("unpack", a -> new StructLibrary(a).unpack())
          .function("size", a -> new StructLibrary(a).size())
          .build();

  private final Args args;
  private final Cursor format;
  private boolean bigEndian;
  private int alignment = 1;

  // The current field of the format.
  private int option;
  private int size;

  private StructLibrary(Args args) {
    this.args = args;
    format = new Cursor(args.string(1));
    args.budget().steps(3L * format.remaining());
  }

  private boolean nextField() {
    while (format.remaining() > 0) {
      option = format.next();
      if (option == '<' || option == '>') {
        bigEndian = option == '>';
      } else if (option == '!') {
        alignment = count(8);
        if (Integer.bitCount(alignment) != 1)
          throw new ScriptError("alignment " + alignment + " is not a power of 2");
      } else if (option != ' ') {
        size = fieldSize();
        return true;
      }
    }
    return false;
  }

  private int fieldSize() {
    return switch (option) {
      case 's' -> 0;
      case 'b', 'B', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'f' -> 4;
      case 'l', 'L', 'T', 'd' -> 8;
      case 'c' -> count(1);
      case 'i', 'I' -> {
        int bytes = count(4);
        if (bytes > 8) {
          String why = "integral size " + bytes + " is larger than limit of 8";
          throw bytes > MAX_BYTES_IN_REDIS ? new ScriptError(why) : args.budget().lack(why);
        }
        yield bytes;
      }
      default -> throw args.bad(1, "invalid format option '" + (char) option + "'");
    };
  }

  private int count(int otherwise) {
    int count = Ascii.isDigit(format.peek()) ? format.digits(9) : otherwise;
    if (Ascii.isDigit(format.peek())) throw new ScriptError("integral size overflow");
    return count;
  }

  private int padding(long position) {
    return size == 0 || option == 'c' ? 0 : Math.floorMod(-position, Math.min(size, alignment));
  }

  private Object size() {
    long total = 0;
    while (nextField()) {
      if (option == 's' || (option == 'c' && size == 0))
        throw args.bad(1, "option '" + (option == 's' ? "s" : "c0") + "' has no fixed size");
      total += padding(total) + size;
    }
    return (double) total;
  }

  private Object pack() {
    Buffer out = new Buffer(args.budget());
    int n = 1;
    while (nextField()) {
      out.addBinary(0, padding(out.length()), bigEndian);
      switch (option) {
        case 'x' -> out.addByte(0);
        case 'f' -> out.addBinary(Float.floatToIntBits((float) args.number(++n)), size, bigEndian);
        case 'd' -> out.addBinary(Double.doubleToLongBits(args.number(++n)), size, bigEndian);
        case 's' -> out.add(args.string(++n)).addByte(0);
        case 'c' -> {
          String text = args.string(++n);
          if (text.length() < size) throw args.bad(n, "string too short");
          out.add(size == 0 ? text : text.substring(0, size));
        }
        default -> out.addBinary(Numbers.toUnsigned(args.number(++n)), size, bigEndian);
      }
    }
    return out.toString();
  }

  private Object unpack() {
    Cursor in = new Cursor(args.string(2));
    int start = args.integer(3, 1);
    if (start < 1) throw args.bad(3, "offset must be 1 or greater");
    in.at = start - 1;
    List<Object> values = new ArrayList<>();
    while (nextField()) {
      if (option == 'c' && size == 0) size = takeLength(values);
      if (size < 0 || (long) padding(in.at) + size > in.remaining())
        throw args.bad(2, "data string too short");
      in.at += padding(in.at);
      if (option == 'x') in.next();
      else values.add(field(in));
    }
    values.add(in.at + 1.0);
    return values.toArray();
  }

  private static int takeLength(List<Object> values) {
    if (!values.isEmpty() && values.remove(values.size() - 1) instanceof Double length)
      return length.intValue();
    throw new ScriptError("format 'c0' needs a previous size");
  }

  private Object field(Cursor in) {
    int start = in.at;
    if (option == 'c') {
      in.at += size;
      return args.budget().substring(in.text, start, in.at);
    }
    if (option == 's') {
      int end = in.text.indexOf(0, start);
      args.budget().scan(end < 0 ? in.remaining() : end - start);
      if (end < 0) throw new ScriptError("unfinished string in data");
      in.at = end + 1;
      return args.budget().substring(in.text, start, end);
    }
    long bits = in.binary(size, bigEndian, Ascii.isLower(option));
    if (option == 'f') return (double) Float.intBitsToFloat((int) bits);
    if (option == 'd') return Double.longBitsToDouble(bits);
    return Ascii.isLower(option) ? (double) bits : Numbers.fromUnsigned(bits);
  }
}
