package dev.troupe.vmft.wasm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Output;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.machine.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * A machine with a clock that the test sets. Before each step it is copied to a new machine, which
 * replays the step and must end in the same state. So each test is also one of copying.
 */
final class Driven {
  /** Each output as a line, such as {@code 7>text}, {@code 7 closed} or {@code console>text}. */
  final List<String> outputs = new ArrayList<>();

  Machine machine;
  long now = 1_000_000_000_000L;
  long randomBytes;

  private final Program program;
  private final Random random = new Random(1);

  private record Result(long position, Object value) {}

  Driven(Program program, List<String> arguments, List<String> environment) {
    this.program = program;
    this.machine = program.boot(arguments, environment);
  }

  Driven(Program program) {
    this(program, List.of("guest"), List.of());
  }

  static Input text(long connection, String text) {
    return new Input.Received(connection, text.getBytes(ISO_8859_1));
  }

  static Machine copy(Machine original, Program program) {
    Machine copy = program.boot(List.of(), List.of());
    for (int i = 0; i < original.pages(); i++) {
      byte[] page = new byte[Machine.PAGE_BYTES];
      original.page(i).get(page);
      copy.writePage(i, page);
    }
    copy.writeRegisters(original.registers());
    return copy;
  }

  Step.Outcome run(Input... inputs) {
    Machine backup = copy(machine, program);
    Deque<Result> log = new ArrayDeque<>();
    Step step = machine.run(List.of(inputs), recording(log));
    Step replayed = backup.run(List.of(inputs), replaying(backup, log));
    assertEquals(step.outcome(), replayed.outcome());
    assertEquals(lines(step), lines(replayed));
    assertTrue(log.isEmpty());
    if (step.outcome() instanceof Step.Waiting) {
      assertArrayEquals(machine.registers(), backup.registers());
      for (int i = 0; i < machine.pages(); i++) {
        assertEquals(machine.page(i), backup.page(i), "page " + i);
      }
    }
    machine.halt();
    machine = backup;
    outputs.addAll(lines(step));
    return step.outcome();
  }

  /** The outputs since the last call. */
  List<String> take() {
    List<String> taken = List.copyOf(outputs);
    outputs.clear();
    return taken;
  }

  Nondeterminism recording(Deque<Result> log) {
    return new Nondeterminism() {
      @Override
      public long clock() {
        log.add(new Result(machine.position(), now));
        return now;
      }

      @Override
      public byte[] random(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        randomBytes += count;
        log.add(new Result(machine.position(), bytes));
        return bytes;
      }
    };
  }

  /** Runs without a copy, where the copy need not end at the same place. */
  Step.Outcome runAlone() {
    return machine.run(List.of(), recording(new ArrayDeque<>())).outcome();
  }

  private static Nondeterminism replaying(Machine backup, Deque<Result> log) {
    return new Nondeterminism() {
      @Override
      public long clock() {
        return (Long) next();
      }

      @Override
      public byte[] random(int count) {
        return (byte[]) next();
      }

      private Object next() {
        assertEquals(log.element().position(), backup.position());
        return log.remove().value();
      }
    };
  }

  private static List<String> lines(Step step) {
    return step.outputs().stream().map(Driven::line).toList();
  }

  private static String line(Output output) {
    if (output instanceof Output.Send send) {
      return send.connection() + ">" + new String(send.bytes(), ISO_8859_1);
    } else if (output instanceof Output.Console console) {
      return "console>" + new String(console.bytes(), ISO_8859_1);
    } else if (output instanceof Output.Close close) {
      return close.connection() + " closed";
    } else if (output instanceof Output.Reset reset) {
      return reset.connection() + " reset";
    }
    return ((Output.Shutdown) output).connection() + " shut down";
  }
}
