package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** BITFIELD: integers of any width inside a string. Sidekiq keeps its histograms in them. */
final class BitFields {
  private enum Verb {
    GET,
    SET,
    INCRBY
  }

  private enum Overflow {
    WRAP,
    SAT,
    FAIL
  }

  private record Step(
      Verb verb, boolean signed, int bits, long offset, long operand, Overflow overflow) {}

  private static final Pattern TYPE = Pattern.compile("[iu][1-9][0-9]?");
  private static final Pattern OFFSET = Pattern.compile("#?(0|[1-9][0-9]{0,9})");
  private static final int BYTES_PER_WORK = 128;

  private BitFields() {}

  static void declare(Declarations d) {
    d.add("bitfield", -2, "write denyoom", "Reads and changes integers in a value", BitFields::run);
    d.add("bitfield_ro", -2, "readonly fast", "Reads integers in a value", BitFields::run);
  }

  private static byte[] run(Execution c) throws CommandException {
    List<Step> steps = steps(c);
    long written =
        steps.stream()
            .filter(step -> step.verb() != Verb.GET)
            .mapToLong(step -> (step.offset() + step.bits() + 7) / 8)
            .max()
            .orElse(0);
    if (written > 0 && c.name().equals("bitfield_ro")) {
      throw new CommandException("ERR BITFIELD_RO only supports the GET subcommand");
    }
    byte[] before = c.get(1, byte[].class, new byte[0]);
    if (written > c.extra()) {
      throw CommandException.refusal(
          "ERR the value would be larger than troupe.kv.max-value-bytes");
    }
    c.charge(
        (long) steps.size() * Effort.CHANGE
            + (written == 0 ? 0 : Math.max(written, before.length) / BYTES_PER_WORK));
    byte[] value =
        written == 0 ? before : Arrays.copyOf(before, Math.max(before.length, (int) written));
    List<byte[]> replies = new ArrayList<>();
    steps.forEach(step -> replies.add(apply(step, value)));
    if (written > 0 && !Arrays.equals(before, value)) {
      c.update(1, value);
    }
    return Resp.array(replies);
  }

  private static List<Step> steps(Execution c) throws CommandException {
    List<Step> steps = new ArrayList<>();
    Overflow overflow = Overflow.WRAP;
    for (int i = 2; i < c.count(); ) {
      if (c.is(i, "overflow") && i + 1 < c.count()) {
        overflow =
            choose(c, i + 1, Overflow.values())
                .orElseThrow(() -> new CommandException("ERR Invalid OVERFLOW type specified"));
        i += 2;
      } else {
        Verb verb = choose(c, i, Verb.values()).orElseThrow(CommandException::syntax);
        int words = verb == Verb.GET ? 3 : 4;
        if (i + words > c.count()) {
          throw CommandException.syntax();
        }
        steps.add(step(c, i, verb, overflow));
        i += words;
      }
    }
    return steps;
  }

  private static <E extends Enum<E>> Optional<E> choose(Execution c, int at, E[] choices) {
    return Stream.of(choices).filter(choice -> c.is(at, choice.name())).findFirst();
  }

  private static Step step(Execution c, int at, Verb verb, Overflow overflow)
      throws CommandException {
    String type = c.excerpt(at + 1);
    boolean signed = type.startsWith("i");
    int bits = TYPE.matcher(type).matches() ? Integer.parseInt(type.substring(1)) : 0;
    if (bits == 0 || bits > (signed ? 64 : 63)) {
      throw new CommandException(
          "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");
    }
    String place = c.excerpt(at + 2);
    long offset =
        OFFSET.matcher(place).matches()
            ? Long.parseLong(place.replace("#", "")) * (place.startsWith("#") ? bits : 1)
            : -1;
    if (offset >>> Integer.SIZE != 0) {
      throw new CommandException("ERR bit offset is not an integer or out of range");
    }
    return new Step(verb, signed, bits, offset, verb == Verb.GET ? 0 : c.integer(at + 3), overflow);
  }

  private static byte[] apply(Step step, byte[] value) {
    long old = read(step, value);
    if (step.verb() == Verb.GET) {
      return Resp.integer(old);
    }
    BigInteger wanted = BigInteger.valueOf(step.operand());
    if (step.verb() == Verb.INCRBY) {
      wanted = wanted.add(BigInteger.valueOf(old));
    } else if (!step.signed()) {
      wanted = new BigInteger(Long.toUnsignedString(step.operand()));
    }
    long max = step.signed() ? ~(-1L << (step.bits() - 1)) : ~(-1L << step.bits());
    BigInteger bounded =
        wanted.min(BigInteger.valueOf(max)).max(BigInteger.valueOf(step.signed() ? ~max : 0));
    if (step.overflow() == Overflow.FAIL && !bounded.equals(wanted)) {
      return Resp.NULL;
    }
    write(step, value, (step.overflow() == Overflow.SAT ? bounded : wanted).longValue());
    return Resp.integer(step.verb() == Verb.SET ? old : read(step, value));
  }

  private static long read(Step step, byte[] value) {
    long number = 0;
    for (long bit = step.offset(); bit < step.offset() + step.bits(); bit++) {
      number =
          (number << 1)
              | (bit / 8 < value.length ? (value[(int) (bit / 8)] >> (7 - bit % 8)) & 1 : 0);
    }
    int unused = Long.SIZE - step.bits();
    return step.signed() ? (number << unused) >> unused : number;
  }

  private static void write(Step step, byte[] value, long number) {
    for (int i = 0; i < step.bits(); i++) {
      long bit = step.offset() + step.bits() - 1 - i;
      int at = (int) (bit / 8);
      int mask = 0x80 >> (bit % 8);
      value[at] = (byte) (((number >> i) & 1) == 1 ? value[at] | mask : value[at] & ~mask);
    }
  }
}
