package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.raft.kv.migration.Revision;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections in the machine: snapshots, backups, scripts and limits. */
class CollectionsTest {

  /** The words of a form whose last letter stands for a number. */
  private static final Pattern DRAWN = Pattern.compile("e|\\[?n");

  private static final KvSettings LIMITS =
      new KvSettings(1 << 16, 1 << 20, 1 << 16, 1408 << 10, 16 << 20, Long.MAX_VALUE);
  private static final List<String> FORMS =
      List.of(
          "RPUSH l e e e",
          "LPOP l",
          "LINSERT l BEFORE e e",
          "LREM l 1 e",
          "HSET h e e",
          "HDEL h e",
          "HRANDFIELD h 3",
          "SADD s e e e",
          "SPOP s 2",
          "SSCAN s 0",
          "ZADD z n e",
          "ZPOPMIN z",
          "ZRANGEBYLEX z [n +",
          "ZUNIONSTORE y 2 z s",
          "XADD x MAXLEN ~ 200 * e e",
          "COPY l k REPLACE",
          "PUBLISH c e");

  private final Kv kv = new Kv();

  /** A script has the table of commands, and its limits are those of a node. */
  static byte[] script(int flags, String source, String... arguments) {
    byte[] limits =
        ByteBuffer.allocate(20)
            .putInt(LIMITS.maxKeyBytes())
            .putInt(LIMITS.maxValueBytes())
            .putInt(LIMITS.maxArguments())
            .putInt(LIMITS.maxCommandBytes())
            .putInt(LIMITS.maxReplyBytes())
            .array();
    List<byte[]> all = new ArrayList<>(List.of(limits, source.getBytes(ISO_8859_1)));
    Collections.addAll(all, Kv.bytes(arguments));
    return KvCommand.encode(
        KvOp.EVAL,
        Revision.HIDES_DUE_KEYS.flag() | Revision.STRICT_ERRORS.flag() | flags,
        0,
        0,
        all.toArray(byte[][]::new));
  }

  private static byte[] command(String line) {
    return script(
        Revision.COLLECTIONS.flag(), "return redis.pcall(unpack(ARGV))", line.split(" ", -1));
  }

  private String apply(byte[] command) {
    return Kv.text(kv.machine.apply(++kv.index, kv.time, command));
  }

  private String ask(String line) {
    return apply(command(line));
  }

  private String eval(String source) {
    return apply(script(Revision.COLLECTIONS.flag(), source));
  }

  private static byte[] any(Random random) {
    return command(
        Stream.of(FORMS.get(random.nextInt(FORMS.size())).split(" ", -1))
            .map(
                word ->
                    DRAWN.matcher(word).matches()
                        ? word.substring(0, word.length() - 1) + random.nextInt(400)
                        : word)
            .collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRestoredMemberAnswersAsTheOthersAlthoughItsTreesDiffer(long seed) throws IOException {
    Random random = new Random(seed);
    IntStream.range(0, 3_000).forEach(i -> apply(any(random)));
    KvUsage usage = new KvUsage();
    KvStateMachine restored = Kv.restored(Kv.snapshot(kv.machine), usage);
    for (int i = 0; i < 2_000; i++) {
      byte[] command = any(random);
      assertThat(apply(command))
          .doesNotStartWith("-")
          .isEqualTo(Kv.text(restored.apply(kv.index, kv.time, command)));
    }
    assertThat(Kv.snapshot(restored)).isEqualTo(Kv.snapshot(kv.machine));
    assertThat(usage.bytes()).isEqualTo(kv.usage.bytes());
    ask("DEL l h s z y x k");
    assertThat(kv.usage.bytes()).isZero();
  }

  @Test
  void aCaptureIsUntouchedByLaterChanges() throws IOException {
    ask("RPUSH l a b");
    byte[] before = Kv.snapshot(kv.machine);
    var capture = kv.machine.capture();
    ask("LSET l 0 c");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    capture.writeTo(out);
    assertThat(out.toByteArray()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "redis.call('flushall') redis.call('set', 'k', 1) while true do end",
        "redis.call('flushdb') while true do end",
        "for i = 1, 99 do redis.pcall('setrange', 'big' .. i, 1000000, 'x') end return 'done'",
        "return redis.call('srandmember', 's', -9000000)",
        "local big = string.rep('x', 1000000) for i = 1, 5 do redis.pcall('publish', 'c', big) end"
      })
  void aScriptThatReachesALimitIsUndoneWhole(String end) {
    eval(
        "redis.call('rpush', 'l', 'a', 'b') redis.call('pexpire', 'l', 500) redis.call('sadd', 's', 'm') redis.call('select', 2) redis.call('set', 'o', 1)");
    long bytes = kv.usage.bytes();
    long events = kv.machine.store().feed().head();
    assertThat(
            eval(
                "redis.call('lpop', 'l') redis.call('persist', 'l') redis.call('rpush', 'new', 1) redis.call('publish', 'c', 'm') "
                    + end))
        .startsWith("-")
        .endsWith("(the script is undone)");
    assertThat(List.of(ask("LRANGE l 0 -1"), ask("PTTL l"), ask("DBSIZE")))
        .containsExactly("*2 $1 a $1 b", ":500", ":2");
    assertThat(kv.usage.bytes()).isEqualTo(bytes);
    assertThat(kv.machine.store().feed().head()).isEqualTo(events);
    kv.advance(500);
    assertThat(ask("DBSIZE")).isEqualTo(":1");
  }

  @Test
  void anOrdinaryErrorKeepsEarlierWritesAsInRedis() {
    assertThat(eval("redis.call('rpush', 'l', 'a') redis.call('get', 'l')"))
        .startsWith("-WRONGTYPE");
    assertThat(ask("LLEN l")).isEqualTo(":1");
  }

  @Test
  void aScriptInTheLogOfAnEarlierReleaseDoesWhatItDid() {
    assertThat(apply(script(0, "return redis.pcall('hset', 'h', 'f', 'v')")))
        .contains("UNSUPPORTED", "only strings in one database");
    assertThat(apply(script(0, "return redis.pcall('select', 1)"))).contains("out of range");
    assertThat(apply(script(0, "redis.call('set', 'k', 1) while true do end")))
        .contains("limit of 1000000 steps");
    assertThat(ask("GET k")).isEqualTo("1");
    assertThat(kv.machine.store().isPlain()).isTrue();
  }

  private void fill(String command, int thousands) {
    for (int i = 0; i < thousands; i++) {
      int first = 1_000 * i;
      ask(
          command
              + IntStream.range(first, first + 1_000)
                  .mapToObj(n -> " " + n)
                  .collect(Collectors.joining()));
    }
  }

  @Test
  void tooMuchWorkIsRefusedWithoutEffect() {
    fill("SADD s", 100);
    ask("SET target kept");
    assertThat(ask("ZUNIONSTORE target 3 s s s")).startsWith("-TOOLARGE");
    assertThat(ask("GET target")).isEqualTo("kept");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SINTERCARD 300", "SUNIONSTORE d", "ZINTERCARD 300", "ZUNIONSTORE d 300"})
  void longMembersCountByTheirBytes(String command) {
    IntStream.range(0, 3).forEach(i -> ask("SADD s " + i + "x".repeat(1_000_000)));
    assertThat(ask(command + " s".repeat(300))).startsWith("-TOOLARGE");
  }

  @Test
  void aLongRangeOfTimesIsServed() {
    IntStream.range(0, 50)
        .forEach(
            n ->
                ask(
                    "ZADD z"
                        + IntStream.range(1_000 * n, 1_000 * (n + 1))
                            .mapToObj(i -> " " + (1_798_937_000 + i) + ".123 " + i)
                            .collect(Collectors.joining())));
    assertThat(eval("return #redis.call('zrange', 'z', 0, -1, 'withscores')")).isEqualTo(":100000");
  }

  @Test
  void aScanFindsEachMemberThatStaysWhileOthersComeAndGo() {
    fill("SADD s", 2);
    List<String> found = new ArrayList<>();
    String cursor = "0";
    do {
      List<byte[]> page =
          ReplyWalk.texts(
              kv.machine.apply(++kv.index, kv.time, command("SSCAN s " + cursor + " COUNT 50")));
      cursor = new String(page.remove(0), ISO_8859_1);
      page.forEach(member -> found.add(new String(member, ISO_8859_1)));
      ask("SADD s x" + found.size());
    } while (!cursor.equals("0"));
    assertThat(found.stream().filter(member -> !member.startsWith("x")).toList())
        .hasSize(2_000)
        .doesNotHaveDuplicates();
  }

  @Test
  void aBackupHasALongListInFragmentsAsItWasAtItsStart() throws IOException {
    fill("RPUSH l", 70);
    eval("redis.call('select', 5) redis.call('set', 'k', 'v')");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupFile.Writer writer = new BackupFile.Writer(file, new BackupFile.Header(0, 2));
    long cursor = 0;
    do {
      List<byte[]> page =
          ReplyWalk.elements(kv.machine.query(KvCommand.encode(KvOp.BACKUP, 0, 7, cursor)));
      assertThat(page.get(4).length).isLessThan(600_000);
      writer.append(ReplyWalk.text(page.get(4)));
      cursor = new ReplyWalk(page.get(2)).step();
      ask("LPOP l 100");
    } while (cursor != 0);
    writer.finish();
    List<BackupFile.Part> parts = new ArrayList<>();
    BackupFile.readParts(new ByteArrayInputStream(file.toByteArray()), parts::add);
    assertThat(parts.remove(parts.size() - 1).database()).isEqualTo(5);
    assertThat(
            parts.stream()
                .flatMap(part -> part.fragment().elements().stream())
                .map(e -> Integer.valueOf(new String(e.name(), ISO_8859_1)))
                .toList())
        .isEqualTo(IntStream.range(0, 70_000).boxed().toList());
    assertThatThrownBy(
            () -> BackupFile.read(new ByteArrayInputStream(file.toByteArray()), item -> {}))
        .hasMessageContaining("more than strings");
  }

  @Test
  void aFeedGoesOnAtAnyMemberOrShowsItsGap() throws IOException {
    ask("PUBLISH c one");
    KvStateMachine restored = Kv.restored(Kv.snapshot(kv.machine));
    restored.apply(kv.index + 1, kv.time, command("PUBLISH c two"));
    assertThat(FeedPage.of(restored.query(FeedPage.query("", 1))).events())
        .singleElement()
        .satisfies(event -> assertThat(event.message()).asString().isEqualTo("two"));
    assertThat(FeedPage.of(restored.query(FeedPage.query("", 0))).from()).isEqualTo(2);
    kv.advance(31_000);
    assertThat(FeedPage.of(kv.machine.query(FeedPage.query("", 0))).from()).isEqualTo(1);
  }
}
