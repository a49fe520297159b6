package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Driven.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Program;
import dev.troupe.vmft.machine.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CounterTest {
  private static final Program COUNTER = Texts.loader().load(WasmLoader.counter());

  private final Driven guest = new Driven(COUNTER);

  @Test
  void answersLinesAndHttpWithClockTimerAndChance() {
    Random same = new Random(1);
    String first = Integer.toUnsignedString(same.nextInt());
    String second = Integer.toUnsignedString(same.nextInt());
    assertEquals(new Step.Waiting(guest.now + 100_000_000), guest.run());
    assertEquals(List.of("console>counting\n"), guest.take());

    guest.run(new Input.Connected(7), text(7, "\nGET / HTTP/1.1\r\nHo"));
    assertEquals(
        List.of("7>count=1 ticks=0 time=1000000000000 random=" + first + " previous=0\n"),
        guest.take());

    guest.now += 100_000_000;
    guest.run();
    guest.run(text(7, "st: x\r\n\r\n"), new Input.Finished(7));
    assertEquals(
        List.of(
            "7>HTTP/1.1 200 OK\r\nContent-Length: 72\r\n\r\n"
                + "count=2 ticks=1 time=1000100000000 random="
                + second
                + " previous="
                + first
                + "\n",
            "7 closed"),
        guest.take());
  }

  @Test
  void countsExactlyWhileClientsComeAndGoAndReadSlowly() {
    Random random = new Random(3);
    List<Long> open = new ArrayList<>();
    List<Input> inputs = new ArrayList<>();
    Map<Long, StringBuilder> answers = new HashMap<>();
    int asked = 0;
    for (long connection = 1; connection <= 60; connection++) {
      inputs.add(new Input.Connected(connection));
      open.add(connection);
      int requests =
          random.nextInt(10) == 0 ? 3000 : random.nextInt(5); // more than a turn or a window holds
      inputs.add(text(open.get(random.nextInt(open.size())), "\n".repeat(requests)));
      asked += requests;
      if (random.nextBoolean()) {
        inputs.add(new Input.Finished(open.remove(random.nextInt(open.size()))));
      }
      while (!inputs.isEmpty()) {
        guest.run(inputs.toArray(Input[]::new));
        inputs.clear();
        for (String line : guest.take()) {
          String[] parts = line.split(">", -1);
          if (line.matches("(?s)\\d+>.*")) {
            inputs.add(new Input.Taken(Long.parseLong(parts[0]), parts[1].length()));
            answers
                .computeIfAbsent(Long.valueOf(parts[0]), any -> new StringBuilder())
                .append(parts[1]);
          }
        }
      }
    }
    assertEquals(
        IntStream.rangeClosed(1, asked).boxed().toList(),
        answers.values().stream()
            .flatMap(text -> text.toString().lines())
            .map(line -> Integer.valueOf(line.split("[= ]", -1)[1]))
            .sorted()
            .toList());
  }
}
