package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Driven.text;
import static dev.troupe.vmft.wasm.Texts.script;
import static dev.troupe.vmft.wasm.Texts.words;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Step;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SystemCallsTest {
  private static final Step.Outcome ASLEEP = new Step.Waiting(Step.Waiting.NEVER);
  private static final Input CLIENT = new Input.Connected(7);
  private static final String ACCEPT = "sock_accept 3 0 100";

  private Driven guest;

  @Test
  void argumentsAndEnvironmentAreTerminatedTextsWithPointers() {
    guest =
        new Driven(
            script(
                "",
                "args_sizes_get 0 4",
                "args_get 8 100",
                "environ_sizes_get 20 24",
                "environ_get 28 200"),
            List.of("g", "", "é"),
            List.of("A=b"));
    guest.run();
    assertEquals(List.of(3, 6, 100, 102, 103, 1, 4, 200), numbers(0, 8));
    assertEquals("g\0\0é\0", string(100, 6));
    assertEquals("A=b\0", string(200, 4));
  }

  @Test
  void thereIsNoFileAndNoDirectory() {
    guest =
        new Driven(
            script(
                "(data (i32.const 0) \"main.go\")",
                "fd_prestat_get 3 100",
                "path_open 3 0 0 7 0 2 2 0 100",
                "path_open 4 0 0 7 0 2 2 0 100",
                "path_create_directory 1 0 7",
                "fd_readdir 3 100 100 0 200",
                "fd_seek 1 0 0 100",
                "sock_accept 1 0 100",
                "fd_read -1 0 0 100"));
    assertEquals(ASLEEP, guest.run());
    assertErrnos(
        Errno.BADF,
        Errno.NOTSUP,
        Errno.BADF,
        Errno.NOTSUP,
        Errno.NOTSUP,
        Errno.SPIPE,
        Errno.INVAL,
        Errno.BADF);
  }

  @Test
  void aBlockingReadScattersWhatHasArrivedAndThenSeesTheEnd() {
    guest =
        new Driven(
            script(
                words(0, 200, 2, 0, 0, 300, 9),
                ACCEPT,
                "sock_recv 4 0 3 1 104 400",
                "fd_read 4 0 3 108",
                "fd_read 4 0 3 112",
                "fd_read 0 0 3 116",
                "fd_close 4"));
    assertEquals(ASLEEP, guest.run());
    assertEquals(ASLEEP, guest.run(CLIENT));
    guest.run(text(7, "hel"), text(7, "lo"));
    assertEquals(0, guest.machine.unread(7));
    assertEquals(List.of(), guest.take());
    guest.run(new Input.Finished(7));
    assertEquals(List.of(4, 5, 5, 0, 0), numbers(100, 5));
    assertEquals("hello", string(200, 2) + string(300, 3));
    assertEquals(List.of("7 closed"), guest.take());
  }

  @Test
  void aReadThatWaitsForAllGathersAcrossPauses() {
    guest = new Driven(script(words(0, 200, 2, 202, 3), ACCEPT, "sock_recv 4 0 2 2 104 400"));
    guest.run(CLIENT, text(7, "h"));
    guest.run(text(7, "el"));
    guest.run(text(7, "lo!"));
    assertEquals("hello\0", string(200, 6));
    assertEquals(List.of(5), numbers(104, 1));
    assertEquals(1, guest.machine.unread(7));
  }

  @Test
  void aBlockingWriteGoesOnAsItsClientReads() {
    guest =
        new Driven(
            script(
                words(0, 1000, 65_535, 50, 3) + "(data (i32.const 50) \"abc\")",
                ACCEPT,
                "fd_write 4 0 2 104",
                "sock_shutdown 4 2",
                "fd_write 4 0 2 108"));
    assertEquals(ASLEEP, guest.run(CLIENT));
    assertEquals(List.of("7>" + "\0".repeat(65_535) + "a"), guest.take());
    guest.run(new Input.Taken(7, 32_768));
    assertEquals(List.of("7>bc", "7 shut down"), guest.take());
    assertEquals(List.of(65_538), numbers(104, 1));
    assertErrnos(0, 0, 0, Errno.PIPE);
  }

  @Test
  void callsThatMustNotBlockSayAgain() {
    guest =
        new Driven(
            script(
                words(0, 1000, 70_000),
                "sock_accept 3 4 100",
                "fd_read 4 0 1 104",
                "sock_send 4 0 1 0 108",
                "sock_send 4 0 1 0 112",
                "fd_fdstat_set_flags 3 4",
                ACCEPT,
                "fd_fdstat_get 4 116"));
    guest.run(CLIENT);
    assertErrnos(0, Errno.AGAIN, 0, Errno.AGAIN, 0, Errno.AGAIN, 0);
    assertEquals(List.of(4, 0, 65_536, 0, 4 << 16 | 6), numbers(100, 5));
  }

  @Test
  void theInputBeforeAResetCanBeAcceptedAndRead() {
    guest =
        new Driven(
            script(
                words(0, 200, 9),
                ACCEPT,
                "fd_read 4 0 1 104",
                ACCEPT,
                "fd_write 5 0 1 104",
                "fd_read 5 0 1 104",
                "fd_read 5 0 1 104"));
    guest.run(CLIENT, new Input.Connected(8), text(8, "kept"), new Input.Reset(8));
    guest.run(new Input.Finished(7), new Input.Reset(7));
    assertErrnos(0, 0, 0, Errno.PIPE, 0, Errno.CONNRESET);
    assertEquals("kept", string(200, 4));
  }

  @Test
  void resetClientsThatNobodyAcceptsDoNotPileUp() {
    guest = new Driven(script(""));
    guest.run(
        IntStream.rangeClosed(1, 513)
            .boxed()
            .flatMap(
                number -> Stream.<Input>of(new Input.Connected(number), new Input.Reset(number)))
            .toArray(Input[]::new));
    assertEquals(List.of("513 reset"), guest.take());
  }

  @Test
  void aPeekCannotWaitForMoreThanAGatewaySends() {
    guest = new Driven(script(words(0, 1000, 70_000), ACCEPT, "sock_recv 4 0 1 3 104 400"));
    guest.run(CLIENT, text(7, "few"));
    assertErrnos(0, Errno.NOBUFS);
  }

  @Test
  void aClosedListenerResetsWaitingAndLaterClients() {
    guest = new Driven(script("", ACCEPT, "fd_close 3", ACCEPT, "fd_close 3"));
    guest.run(CLIENT, new Input.Connected(8));
    guest.run(new Input.Connected(9));
    assertErrnos(0, 0, Errno.BADF, Errno.BADF);
    assertEquals(List.of("8 reset", "9 reset"), guest.take());
  }

  @Test
  void aTimeoutCountsFromTheFirstCallHoweverOftenTheGuestIsWoken() {
    guest = new Driven(script(words(0, 42, 0, 0, 0, 1, 0, 5000), "poll_oneoff 0 100 1 200"));
    Step.Outcome due = new Step.Waiting(guest.now + 5000);
    assertEquals(due, guest.run());
    guest.now += 4999;
    assertEquals(due, guest.run(CLIENT));
    guest.now += 1;
    assertEquals(ASLEEP, guest.run());
    assertEquals(List.of(42, 1), List.of(numbers(100, 1).get(0), numbers(200, 1).get(0)));
  }

  @Test
  void aLongTextReachesTheConsoleInParts() {
    guest = new Driven(script(words(0, 1000, 70_000), "fd_write 2 0 1 100"));
    assertEquals(new Step.Waiting(Step.Waiting.AT_ONCE), guest.run());
    assertEquals(ASLEEP, guest.run());
    assertEquals(
        List.of("console>" + "\0".repeat(65_536), "console>" + "\0".repeat(4464)), guest.take());
  }

  @Test
  void manyRandomBytesCostTheLogOneSeed() {
    guest = new Driven(script("", "random_get 0 4001"));
    guest.run();
    assertEquals(32, guest.randomBytes);
    assertEquals(1000, numbers(0, 1000).stream().distinct().count());
    assertEquals(List.of(0), numbers(4001, 1));
  }

  @Test
  void whatTheLogThrowsIsNotTheGuestsCrash() {
    RuntimeException diverged = new IllegalStateException();
    Nondeterminism failing =
        new Nondeterminism() {
          @Override
          public long clock() {
            throw diverged;
          }

          @Override
          public byte[] random(int count) {
            throw diverged;
          }
        };
    for (String call : List.of("clock_time_get 0 0 0", "random_get 0 4")) {
      var machine = script("", call).boot(List.of(), List.of());
      assertSame(
          diverged, assertThrows(RuntimeException.class, () -> machine.run(List.of(), failing)));
    }
  }

  private void assertErrnos(Integer... errnos) {
    ByteBuffer results = guest.machine.page(3);
    assertEquals(
        List.of(errnos),
        IntStream.range(0, errnos.length).mapToObj(i -> (int) results.get(i)).toList());
  }

  private List<Integer> numbers(int address, int count) {
    ByteBuffer page = guest.machine.page(0).order(ByteOrder.LITTLE_ENDIAN);
    return IntStream.range(0, count).mapToObj(i -> page.getInt(address + 4 * i)).toList();
  }

  private String string(int address, int length) {
    return UTF_8.decode(guest.machine.page(0).slice(address, length)).toString();
  }
}
