package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.CraqException;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Result;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two parsers and the order of calls, without a socket. */
class ConnectionTest {
  private static final MemcachedSettings SETTINGS = Calls.settings("");
  private static final int SEEDS = 300;
  private static final User READER = User.of("bob", "secret", Right.parse("craq", false));

  private static final class Client {
    final Calls calls = new Calls();
    final Users users = new Users();
    final Stats stats = new Stats(SETTINGS, 1, () -> Calls.COUNTERS);
    final Buffers buffers;
    final EmbeddedChannel channel;

    Client() {
      this(SETTINGS, null);
    }

    /** The neighbour, if any, is a client of the same port. */
    Client(MemcachedSettings settings, Client neighbour, User... listed) {
      users.update(List.of(listed));
      buffers = neighbour == null ? new Buffers(settings) : neighbour.buffers;
      channel = new EmbeddedChannel(new Connection(calls.craq(), users, settings, stats, buffers));
    }

    String send(String bytes) {
      return send(bytes, bytes::length);
    }

    String send(String bytes, IntSupplier piece) {
      for (int at = 0; at < bytes.length() && channel.isOpen(); ) {
        int end = Math.min(bytes.length(), at + piece.getAsInt());
        channel.writeInbound(Unpooled.copiedBuffer(bytes.substring(at, end), ISO_8859_1));
        at = end;
      }
      return received();
    }

    String received() {
      channel.runPendingTasks();
      StringBuilder all = new StringBuilder();
      for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
        all.append(out.toString(ISO_8859_1));
        out.release();
      }
      return all.toString();
    }

    String complete(int call, Object answer) {
      calls.answers.get(call).complete(answer);
      return received();
    }
  }

  /** Random commands, with the calls and answers that they must lead to. */
  private static final class Script {
    final StringBuilder sent = new StringBuilder();
    final StringBuilder answers = new StringBuilder();
    final List<String> calls = new ArrayList<>();
    final Random random;

    Script(Random random) {
      this.random = random;
      for (int i = 0; i < 20; i++) {
        command(text(1 + random.nextInt(250)).replaceAll("[ \r\n]", "_"));
      }
    }

    private void command(String key) {
      String quiet = random.nextBoolean() ? " noreply" : "";
      long number = random.nextLong();
      String digits = Long.toUnsignedString(number);
      String value = text(random.nextInt(40)) + (random.nextBoolean() ? "\r\nquit\r\n" : "");
      String head = key + " " + Integer.toUnsignedString((int) number) + " 5 " + value.length();
      String stored =
          "set " + key + " " + value + " " + (int) number + " " + new Expiry(5000, true);
      String data = "\r\n" + value;
      switch (random.nextInt(11)) {
        case 0 -> add("set " + head, quiet, data, "STORED", stored);
        case 1 ->
            add("cas " + head + " " + digits, quiet, data, "STORED", "ifToken " + number, stored);
        case 2 ->
            add(
                "incr  " + key + " " + digits,
                quiet,
                "",
                "18446744073709551615",
                "increment " + key + " " + number);
        case 3 -> add("delete " + key, quiet, "", "DELETED", "delete " + key);
        case 4 ->
            add(
                "set " + "k".repeat(250) + head,
                quiet,
                data,
                "CLIENT_ERROR bad command line format");
        case 5 ->
            add(
                "ms " + key + " " + value.length() + " T5 c F" + (number & 0xFFFFFFFFL),
                "",
                data,
                "HD c9",
                stored);
        case 6 ->
            add("ms " + key + " " + value.length() + " q !", "", data, "CLIENT_ERROR invalid flag");
        case 7 ->
            add("mg " + key + " s v t k", "", "", "VA 1 s1 t-1 k" + key + "\r\nv", "get " + key);
        case 8 ->
            add(
                "md " + key + " Oa C" + digits,
                "",
                "",
                "HD Oa",
                "ifToken " + number,
                "delete " + key);
        case 9 ->
            add("ma " + key + " MD D" + digits, "", "", "HD", "decrement " + key + " " + number);
        default -> {
          String item = "VALUE " + key + " 4294967295 1 7\r\nv\r\n";
          add("gets " + key + " " + key, "", "", item + item + "END", "get " + key, "get " + key);
        }
      }
    }

    private void add(String line, String quiet, String data, String answer, String... made) {
      sent.append(line).append(quiet).append(data).append("\r\n");
      answers.append(quiet.isEmpty() ? answer + "\r\n" : "");
      calls.addAll(List.of(made));
    }

    private String text(int length) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      return new String(bytes, ISO_8859_1);
    }
  }

  @Test
  void aReaderReachesOnlyGet() {
    Client client = new Client(SETTINGS, null, READER);
    assertThat(client.send("set x 0 0 10\r\nbob secret\r\n", () -> 1)).isEqualTo("STORED\r\n");
    for (String write :
        List.of(
            "set k 0 0 1\r\nv",
            "cas k 0 0 1 7\r\nv",
            "delete k",
            "incr k 1",
            "touch k 1",
            "gat 1 k",
            "flush_all",
            "ms k 1\r\nv",
            "md k I",
            "ma k",
            "mg k T1")) {
      assertThat(client.send(write + "\r\n"))
          .as(write)
          .isEqualTo("SERVER_ERROR this user may only read\r\n");
    }
    assertThat(client.send("mg k v\r\n")).isEqualTo("VA 1\r\nv\r\n");
    assertThat(client.calls.made).containsOnly("get k");
  }

  @Test
  void noDamagedLoginWithAWrongSecretReachesTheItems() {
    String sasl = "\u0080!\0\5\0\0\0\0\0\0\0\17" + "\0".repeat(12) + "PLAIN\0bob\0wrong";
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      char[] login = (random.nextBoolean() ? sasl : "set x 0 0 9\r\nbob wrong\r\n").toCharArray();
      login[random.nextInt(login.length)] = (char) random.nextInt(256);
      Client client = new Client(SETTINGS, null, READER);
      client.send(new String(login) + "get k\r\n".repeat(400), () -> 1 + random.nextInt(200));
      client.channel.advanceTimeBy(1, TimeUnit.MINUTES);

      assertThat(client.received()).as("seed %s", seed).doesNotContain("VALUE");
      assertThat(client.calls.made).as("seed %s", seed).isEmpty();
      assertThat(client.channel.isOpen()).as("seed %s", seed).isFalse();
    }
  }

  @Test
  void commandsMeanTheSameHoweverTheyAreCut() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Script script = new Script(random);
      Client client = new Client();

      String answers = client.send(script.sent.toString(), () -> 1 + random.nextInt(200));

      assertThat(answers).as("seed %s", seed).isEqualTo(script.answers.toString());
      assertThat(client.calls.made).as("seed %s", seed).isEqualTo(script.calls);
      assertThat(client.buffers.all().bytes()).as("seed %s", seed).isZero();
    }
  }

  @Test
  void damagedCommandsNeverThrowAndDoNotDependOnTheCuts() {
    String[] damage = {"", " ", "\n", "\r\n", "-", "9999999999999999999999", "0", "noreply", "\0"};
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      StringBuilder sent = new Script(random).sent;
      for (int i = 0; i < 10; i++) {
        int blank = sent.indexOf(" ", random.nextInt(sent.length()));
        int at = Math.max(1, blank) + random.nextInt(2);
        sent.replace(at, at + random.nextInt(4), damage[random.nextInt(damage.length)]);
      }
      Client whole = new Client();
      Client cut = new Client();

      assertThat(cut.send(sent.toString(), () -> 1 + random.nextInt(200)))
          .as("seed %s", seed)
          .isEqualTo(whole.send(sent.toString()));
      assertThat(cut.calls.made).as("seed %s", seed).isEqualTo(whole.calls.made);
      assertThat(cut.channel.isOpen()).as("seed %s", seed).isEqualTo(whole.channel.isOpen());
      Protocol parser = new TextProtocol(cut.stats, bytes -> true);
      ByteBuf in = Unpooled.copiedBuffer(sent, ISO_8859_1);
      Request<?> request = parser.read(in); // a connection would only log what this throws
      while (request != null && request.access() != Request.Access.CLOSE) {
        request = parser.read(in);
      }
      in.release();
      var unused = cut.channel.close();
      assertThat(cut.buffers.all().bytes()).as("seed %s", seed).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bogus | ERROR",
        "get | ERROR",
        "gat 5 | END",
        "gat soon k | CLIENT_ERROR invalid exptime argument",
        "touch k soon | CLIENT_ERROR invalid exptime argument",
        "flush_all soon | CLIENT_ERROR invalid exptime argument",
        "add k 4294967296 0 1~x | CLIENT_ERROR flags have more than 32 bits",
        "set k x 0 9~flush_all | CLIENT_ERROR bad command line format",
        "cas k 0 0 1 -1~x | CLIENT_ERROR bad command line format",
        "ms k 9 Tx~flush_all | CLIENT_ERROR bad token in command line format",
        "incr k -1 | CLIENT_ERROR invalid numeric delta argument",
        "decr k 18446744073709551616 | CLIENT_ERROR invalid numeric delta argument",
        "delete k 5 | CLIENT_ERROR bad command line format.  Usage: delete <key> [noreply]",
        "stats bogus | ERROR"
      })
  void badInputGetsMemcachedsError(String command, String error) {
    Client client = new Client();

    assertThat(client.send((command + "~version~").replace("~", "\r\n")))
        .isEqualTo((error + "~VERSION 1.6.0~").replace("~", "\r\n"));
    assertThat(client.calls.made).isEmpty();
  }

  @Test
  void whatIsTooLargeIsNotKept() {
    Client client = new Client();
    int bytes = Item.MAX_BYTES + 1;

    assertThat(client.send("set k 0 0 " + bytes + "\r\n" + "x".repeat(bytes)))
        .isEqualTo("SERVER_ERROR object too large for cache\r\n");
    assertThat(client.buffers.all().bytes()).isZero();
    assertThat(client.send("\r\nget " + "k".repeat(251) + "\r\n")).startsWith("CLIENT_ERROR bad");
    assertThat(client.send("get" + " key".repeat(1000) + "\r\n")).endsWith("v\r\nEND\r\n");
    assertThat(client.send("x".repeat(TextProtocol.MAX_LINE + 1))).contains("line too long");
    assertThat(client.channel.isOpen()).isFalse();
  }

  @Test
  void whatABrowserSendsRunsNoCommand() {
    for (String start : List.of("POST /a HTTP/1.1", "POST /" + "a".repeat(3000), "\026\003\001")) {
      Client client = new Client();
      client.send(start + "\r\nHost: localhost\r\n\r\nflush_all\r\n");

      assertThat(client.channel.isOpen()).isFalse();
      assertThat(client.calls.made).isEmpty();
    }
  }

  @Test
  void timesOfMoreThanThirtyDaysAreDates() {
    assertThat(Request.expiry(0)).isEqualTo(Expiry.NEVER);
    assertThat(Request.expiry(-1)).isEqualTo(Expiry.NOW);
    assertThat(Request.expiry(2_592_000)).isEqualTo(new Expiry(2_592_000_000L, true));
    assertThat(Request.expiry(2_592_001)).isEqualTo(new Expiry(2_592_001_000L, false));
  }

  @Test
  void aValueOfUnknownLengthEndsTheConnection() {
    for (String line :
        List.of(
            "set k 0 0",
            "set k 0 0 -1",
            "set k 0 0 1",
            "set k x 0 1",
            "set a b 0 0 16",
            "set a 1 0 3 16",
            "set a b 0 0 16 noreply",
            "SET k 0 0 16",
            "ms k",
            "ms k S16",
            "ms a 3 16",
            "mx k 16 T0")) {
      Client client = new Client();

      assertThat(client.send(line + "\r\nabc\r\nflush_all\r\n\r\n")).as(line).contains("ERROR");
      assertThat(client.channel.isOpen()).as(line).isFalse();
      assertThat(client.calls.made).as(line).isEmpty();
    }
  }

  @Test
  void eachCommandWaitsForTheOneBeforeAndOnlyTheKeysOfAGetOverlap() {
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("set k 0 0 0 noreply\r\n\r\ndelete lock noreply\r\nget a b\r\nmg c\r\n");

    assertThat(client.calls.made).hasSize(1);
    client.complete(0, Calls.DONE);
    assertThat(client.calls.made).endsWith("delete lock");
    client.complete(1, Calls.DONE);
    client.complete(3, Optional.empty());
    assertThat(client.calls.made).endsWith("get a", "get b");
    client.complete(2, Optional.empty());
    assertThat(client.calls.made).endsWith("get c");
  }

  @Test
  void nothingRunsBehindASilentWriteWithAnUnknownOutcome() {
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("set k 0 0 0 noreply\r\n\r\ndelete lock noreply\r\n");
    client.calls.answers.get(0).completeExceptionally(unknown());

    assertThat(client.received()).isEqualTo("SERVER_ERROR no answer\r\n");
    assertThat(client.calls.made).hasSize(1);
    assertThat(client.channel.isOpen()).isFalse();
  }

  @Test
  void nothingRunsBehindASilentWriteWithoutRoom() {
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("set k 0 0 0 noreply\r\n\r\ndelete lock noreply\r\n");
    client.complete(0, new Result(Result.Status.NO_ROOM, 0, 0));

    assertThat(client.complete(1, Calls.DONE)).contains("out of memory");
    assertThat(client.calls.made).endsWith("delete k");
    assertThat(client.channel.isOpen()).isFalse();
  }

  @Test
  void aSetWithoutRoomDeletesTheOldValueAndACasDoesNot() {
    Result full = new Result(Result.Status.NO_ROOM, 0, 0);
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("cas j 0 0 0 1\r\n\r\nset k 0 0 0\r\n\r\n");

    assertThat(client.complete(0, full)).contains("out of memory");
    assertThat(client.complete(1, full)).isEmpty();
    assertThat(client.complete(2, Calls.DONE)).contains("out of memory");
    assertThat(client.calls.made).endsWith("delete k").doesNotContain("delete j");
  }

  @Test
  void aLargeValueWaitsForRoomWhichAStalledClientLoses() {
    MemcachedSettings small = Calls.settings("max-buffer-bytes = 8 MiB");
    Client stalled = new Client(small, null);
    Client waiting = new Client(small, stalled);
    stalled.channel.freezeTime();
    stalled.send("set a 0 0 1000000\r\nx");
    waiting.send("set b 0 0 100000\r\n");

    assertThat(waiting.channel.config().isAutoRead()).isFalse();
    assertThat(new Client(small, stalled).send("ms c 1\r\nx\r\n")).isEqualTo("HD\r\n");

    stalled.channel.advanceTimeBy(11, TimeUnit.SECONDS);
    stalled.channel.runScheduledPendingTasks();
    stalled.received();
    waiting.received();

    assertThat(stalled.channel.isOpen()).isFalse();
    assertThat(waiting.channel.config().isAutoRead()).isTrue();
    assertThat(waiting.send("x".repeat(100_000) + "\r\n")).isEqualTo("STORED\r\n");
  }

  @Test
  void withoutOrderAcrossKeysCallsOverlapAndAnswersKeepTheirOrder() {
    Client client = new Client(Calls.settings("order-across-keys = off"), null);
    client.calls.atOnce = false;
    client.send("delete a\r\nadd b 0 0 0\r\n\r\nget a\r\nflush_all\r\nget c\r\n");

    assertThat(client.complete(1, new Result(Result.Status.NO_ROOM, 0, 0))).isEmpty();
    assertThat(client.calls.made).hasSize(2);
    assertThat(client.complete(0, Calls.DONE))
        .isEqualTo("DELETED\r\nSERVER_ERROR out of memory storing object\r\n");
    assertThat(client.calls.made).hasSize(3);
    assertThat(client.complete(2, Optional.empty())).isEqualTo("END\r\n");
    assertThat(client.calls.made).hasSize(4);
    assertThat(client.complete(3, null)).isEqualTo("OK\r\n");
    assertThat(client.calls.made).endsWith("get c");
  }

  @Test
  void writesThatHaveArrivedRunAlthoughTheClientHasLeft() {
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("incr a 1 noreply\r\nincr a 2 noreply\r\n");
    var unused = client.channel.close();
    client.complete(0, Calls.DONE);

    assertThat(client.calls.made).containsExactly("increment a 1", "increment a 2");
  }

  @Test
  void aReadWithoutAnAnswerIsNoMiss() {
    Client client = new Client();
    client.calls.atOnce = false;
    client.send("get a b\r\nget c\r\n");
    client.calls.answers.get(0).completeExceptionally(unknown());

    assertThat(client.complete(1, Optional.empty())).isEqualTo("SERVER_ERROR no answer\r\n");
    assertThat(client.complete(2, Optional.empty())).isEqualTo("END\r\n");

    Client binary = new Client();
    binary.calls.atOnce = false;
    binary.send(header(0x09, 1, 1) + "k");
    binary.calls.answers.get(0).completeExceptionally(unknown());
    assertThat(status(binary.received())).isEqualTo(0x84);
  }

  @Test
  void badBinaryRequestsGetTheirStatus() {
    Client client = new Client();
    int large = Item.MAX_BYTES + 2;

    assertThat(status(client.send(header(0x77, 0, 3) + "abc"))).isEqualTo(0x81);
    assertThat(status(client.send(header(0x0e, 1, large) + "x".repeat(large)))).isEqualTo(3);
    assertThat(status(client.send(header(0x00, 1, 1) + "k", () -> 1))).isZero();
    assertThat(status(client.send(header(0x00, 5, 1)))).isEqualTo(4);
    assertThat(client.channel.isOpen()).isFalse();
    assertThat(client.calls.made).containsExactly("get k");
  }

  @Test
  void statsCountUnderMemcachedsNames() {
    assertThat(new Client().send("get a b\r\ndelete a\r\nstats\r\n"))
        .contains("STAT cmd_get 2\r\n", "STAT get_hits 2\r\n", "STAT delete_hits 1\r\n")
        .contains("STAT curr_connections 1\r\n", "STAT curr_items 2\r\n", "STAT bytes 3\r\n")
        .endsWith("END\r\n");
  }

  private static CraqException unknown() {
    return new CraqException(CraqException.Reason.UNKNOWN_OUTCOME, "no answer");
  }

  private static String header(int opcode, int keyBytes, int bodyBytes) {
    ByteBuffer header = ByteBuffer.allocate(24).put(BinaryProtocol.MAGIC).put((byte) opcode);
    return new String(header.putShort((short) keyBytes).putInt(8, bodyBytes).array(), ISO_8859_1);
  }

  private static int status(String answer) {
    return answer.charAt(7);
  }
}
