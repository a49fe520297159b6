package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.ModuleRules.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import run.endive.wasm.Encoding;
import run.endive.wasm.types.SectionId;

/**
 * A first walk over a module's file, which decodes next to nothing. Endive's parser makes arrays of
 * the sizes that a file declares, so one wrong byte could exhaust the heap and end the node. This
 * walk holds each such size against the file, and estimates the heap that parsing will take.
 */
final class Outline {
  private static final long MAGIC_AND_VERSION = 0x0061736d_01000000L;
  private static final int I32_CONST = 0x41;
  private static final int END = 0x0b;
  private static final int FUNCTION_TYPE = 0x60;

  private static final int HEAP_PER_BYTE_OF_ONE_FUNCTION = 300;
  private static final int HEAP_PER_ITEM = 200;

  private final List<ByteBuffer> functions = new ArrayList<>();
  private ByteBuffer in;
  private long keptBytes;
  private long codeBytes;
  private long largestFunction;
  private Optional<String> goVersion = Optional.empty();

  /** Throws {@link IllegalArgumentException} or, at a sudden end, an exception of Endive's. */
  Outline(byte[] file) {
    ByteBuffer whole = ByteBuffer.wrap(file);
    require(
        file.length >= 8 && whole.getInt(0) == MAGIC_AND_VERSION >>> 32,
        "the file is not a WebAssembly module: it does not begin with \\0asm");
    require(
        whole.getLong() == MAGIC_AND_VERSION,
        "the file is a component or of an unknown version; build a module for WASI preview 1");
    while (whole.hasRemaining()) {
      in = whole;
      int id = next();
      in = part();
      section(id);
    }
  }

  /** The heap for all but the instructions, and for the work on the largest function. */
  long heapToParse() {
    return keptBytes + largestFunction * HEAP_PER_BYTE_OF_ONE_FUNCTION;
  }

  /** The heap that is needed once the module is compiled. */
  long heapToKeep() {
    return keptBytes + codeBytes;
  }

  /** The bodies of the functions, each up to its limit. */
  List<ByteBuffer> functions() {
    return functions;
  }

  /** Such as {@code go1.26.3}, if Go's compiler has made the module. */
  Optional<String> goVersion() {
    return goVersion;
  }

  private void section(int id) {
    switch (id) {
      case SectionId.CUSTOM -> custom();
      case SectionId.TYPE -> each(this::type);
      case SectionId.IMPORT -> each(this::imported);
      case SectionId.EXPORT -> each(this::exported);
      case SectionId.ELEMENT -> each(this::element);
      case SectionId.CODE -> each(this::function);
      case SectionId.DATA -> each(this::data);
      case SectionId.TAG ->
          require(false, "the module uses exception handling, which guests cannot");
      default -> keptBytes += (long) in.remaining() * HEAP_PER_ITEM;
    }
  }

  private void custom() {
    if (name().equals("producers")) {
      each(
          () -> {
            String field = name();
            each(() -> producer(field, name(), name()));
          });
    }
  }

  private void producer(String field, String name, String version) {
    if (field.equals("language") && name.equals("Go")) {
      goVersion = Optional.of(version);
    }
  }

  private void type() {
    require(next() == FUNCTION_TYPE, "the module has garbage-collected types, which guests cannot");
    each(this::valueType);
    each(this::valueType);
  }

  private void valueType() {
    int type = next();
    require(type != 0x7b, "the module uses SIMD, which guests cannot");
    require(
        type >= 0x7c && type <= 0x7f, "the module has references as values, which guests cannot");
  }

  private void imported() {
    String name = name() + "." + name();
    int kind = next();
    require(
        kind != 2 || (next() & 2) == 0,
        ModuleRules.THREADS + ": it imports the shared memory " + name);
    require(
        kind == 0, "the module imports " + name + ", which is not a function of WASI preview 1");
    number();
  }

  private void exported() {
    keptBytes += part().remaining();
    next();
    number();
  }

  private void element() {
    long form = number();
    require(form <= 3, "the module fills a table by expressions, which guests cannot");
    place(form);
    if (form != 0) {
      next();
    }
    each(this::number);
  }

  private void data() {
    place(number());
    keptBytes += part().remaining();
  }

  /** Where an active segment of either kind goes. Those with an odd form are not active. */
  private void place(long form) {
    if (form == 2) {
      number();
    }
    if (form % 2 == 0) {
      boolean constant = next() == I32_CONST;
      Encoding.readVarSInt32(in);
      require(constant && next() == END, "the module has a segment whose place is not a constant");
    }
  }

  private void function() {
    ByteBuffer body = part();
    ByteBuffer rest = in;
    in = body;
    each(
        () -> {
          keptBytes += 8 * number(); // so many locals
          valueType();
        });
    functions.add(body);
    codeBytes += body.remaining();
    largestFunction = Math.max(largestFunction, body.remaining());
    in = rest;
  }

  private void each(Runnable item) {
    for (int left = size(); left > 0; left--) {
      keptBytes += HEAP_PER_ITEM;
      item.run();
    }
  }

  /** For a message, so of one short line. */
  private String name() {
    ByteBuffer name = part();
    return UTF_8
        .decode(name.limit(Math.min(name.limit(), 80)))
        .toString()
        .replaceAll("\\p{C}", "?");
  }

  private ByteBuffer part() {
    int size = size();
    in.position(in.position() + size);
    return in.slice(in.position() - size, size);
  }

  private int size() {
    long size = number();
    require(
        size <= in.remaining(),
        "the module is cut off or damaged: a part is longer than the whole");
    return (int) size;
  }

  private long number() {
    return Encoding.readVarUInt32(in);
  }

  private int next() {
    require(in.hasRemaining(), "the module is cut off or damaged: a part ends too early");
    return in.get() & 0xff;
  }
}
