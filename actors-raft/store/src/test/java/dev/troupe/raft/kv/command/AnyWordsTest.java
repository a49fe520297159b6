package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.ListValue;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An unchecked exception in an action would stop every member, at every replay. */
class AnyWordsTest {
  private static final List<String> KEYS =
      List.of("list", "set", "zset", "hash", "stream", "string", "none", "other");
  private static final List<String> NUMBERS =
      List.of(
          "0",
          "1",
          "1",
          "2",
          "2",
          "3",
          "-1",
          "-2",
          "40",
          "2147483647",
          "2147483648",
          "-2147483649",
          "9223372036854775807",
          "-9223372036854775807",
          "-9223372036854775808",
          "0.5",
          "inf",
          "-inf",
          "1e308");
  private static final List<String> OTHERS =
      List.of(
          ("left right min max count limit withscores withscore withvalues novalues weights aggregate sum byscore bylex rev nx xx gt lt ch incr rank maxlen minid "
                  + "before after match streams block nomkstream entriesadded get set incrby overflow sat fail u8 i64 u63 #2 ~ = * $ + - ( (1 [a 1-1 1-* -* "
                  + "18446744073709551615-18446744073709551615 ")
              .split(" ", -1));

  /** Commands whose syntax chance would hardly meet. Their words are cut off and replaced. */
  private static final Map<String, String> SAMPLES =
      Map.of(
          "xgroup",
              "create stream 2 $ mkstream entriesread 1;setid stream 1 0;destroy stream 1;createconsumer stream 1 1;delconsumer stream 1 2;help",
          "xinfo", "stream stream full count 1;groups stream;consumers stream 1;help",
          "xreadgroup",
              "group 1 2 streams stream 0;noack block 1 count 1 group 1 1 streams stream stream > >",
          "xpending", "stream 1 idle 1 - + 1 2;stream 1 0 2 1",
          "xclaim", "stream 1 1 0 1-1 2 idle 1 time 1 retrycount 1 lastid 1 force justid",
          "xautoclaim", "stream 1 1 0 0 count 1 justid",
          "bitcount", "string 0 -1 bit",
          "bitpos", "string 0 0 -1 bit",
          "bitop", "and other string none;not other string");

  /** Remembers which keys a command has used. */
  private static final class Keys implements Keyspace {
    final Map<String, Object> values = new HashMap<>();
    final Set<String> used = new HashSet<>();
    final Effort effort = new Effort();

    Keys() {
      List<Element> members =
          NUMBERS.stream()
              .distinct()
              .map(name -> Element.scored(bytes(name), name.length()))
              .toList();
      values.put("list", ListValue.EMPTY.extend(members));
      values.put("set", SetValue.of(members));
      values.put("zset", SortedSetValue.of(members));
      values.put("hash", HashValue.EMPTY.with(bytes("1"), bytes("2")));
      values.put(
          "stream",
          StreamValue.EMPTY
              .extend(
                  List.of(StreamValue.entry(new StreamId(1, 1), List.of(bytes("f"), bytes("v")))))
              .withLastId(new StreamId(1, 1))
              .withGroups(
                  ConsumerGroups.NONE
                      .with(new Group("1", StreamId.MIN, 0))
                      .with(new Consumer("1", "2", 0, 0))
                      .with(new Pending("1", new StreamId(1, 1), "2", 0, 1))
                      .with(new Pending("1", new StreamId(2, 0), "2", 0, 1))));
      values.put("string", bytes("text"));
    }

    Keys(Keys original) {
      values.putAll(original.values);
    }

    @Override
    public Object get(byte[] key) {
      used.add(new String(key, ISO_8859_1));
      return values.get(new String(key, ISO_8859_1));
    }

    @Override
    public void set(byte[] key, Object value, boolean keepsDeadline) {
      used.add(new String(key, ISO_8859_1));
    }

    @Override
    public long publish(byte[] channel, byte[] message) {
      return 0;
    }

    @Override
    public long time() {
      return 5;
    }

    @Override
    public Effort effort() {
      return effort;
    }
  }

  private static byte[] bytes(String word) {
    return word.getBytes(ISO_8859_1);
  }

  static Stream<String> names() {
    return CollectionCommands.all().stream().map(Command::name);
  }

  @ParameterizedTest
  @MethodSource("names")
  void aCommandAnswersOrRefusesAndUsesOnlyItsDeclaredKeys(String name) {
    Command command = CollectionCommands.named(name);
    Random random = new Random(name.hashCode());
    Keys filled = new Keys();
    int answered = 0;
    for (int i = 0; i < 700 || (answered == 0 && i < 100_000); i++) {
      List<String> words =
          SAMPLES.containsKey(name) ? nearSample(command, random) : words(command, random);
      Invocation invocation =
          new Invocation(
              command,
              words.stream().map(AnyWordsTest::bytes).toList(),
              random.nextBoolean(),
              1 << 12,
              64,
              Revision.MEASURED_LIMITS.flag());
      Keys keys = new Keys(filled);
      answered += isAnswered(invocation, keys) ? 1 : 0;
      assertThat(
              IntStream.of(invocation.keyPositions())
                  .mapToObj(words::get)
                  .toList()
                  .containsAll(keys.used))
          .as("the keys of %s", words)
          .isTrue();
      if (invocation.keys().size() > 1) {
        Pieces.of(invocation)
            .ifPresent(
                pieces ->
                    assertThat(pieces.trials())
                        .allMatch(
                            trial -> KvFootprint.of(trial).keys().size() == 1,
                            "a trial of " + words));
      }
    }
    assertThat(answered).isPositive();
  }

  private static boolean isAnswered(Invocation invocation, Keys keys) {
    try {
      byte[] reply = invocation.run(keys, Long.MAX_VALUE);
      ReplyWalk walk = new ReplyWalk(reply);
      walk.skip();
      assertThat(walk.position()).isEqualTo(reply.length);
      if (invocation.command().flags().contains("blocking")) {
        Blocking.of(invocation).ifPresent(blocking -> blocking.giveBack(reply));
      }
      return true;
    } catch (CommandException refused) {
      return false;
    }
  }

  private static List<String> nearSample(Command command, Random random) {
    String[] samples = SAMPLES.get(command.name()).split(";", -1);
    List<String> words = new ArrayList<>(List.of(command.name()));
    for (String word : samples[random.nextInt(samples.length)].split(" ", -1)) {
      List<String> others = List.of(KEYS, NUMBERS, OTHERS).get(random.nextInt(3));
      words.add(random.nextInt(5) > 0 ? word : others.get(random.nextInt(others.size())));
    }
    return random.nextBoolean()
        ? words
        : words.subList(0, random.nextInt(-command.arity(), words.size() + 1));
  }

  /**
   * Mostly with words of the kind that the command wants there, so that they get past its syntax.
   */
  private static List<String> words(Command command, Random random) {
    List<String> words = new ArrayList<>(List.of(command.name()));
    int count =
        command.arity() > 0
            ? command.arity()
            : -command.arity() + Math.max(0, random.nextInt(-2, 5));
    List<String> usual =
        switch (command.name()) {
          case "lmove", "blmove", "lmpop", "blmpop" -> List.of("left", "right", "1");
          case "zmpop", "bzmpop" -> List.of("min", "max", "1");
          case "linsert" -> List.of("before", "after");
          case "xread" -> List.of("streams", "stream", "0");
          default -> command.name().contains("lex") ? List.of("-", "+", "(1", "[2") : NUMBERS;
        };
    while (words.size() < count) {
      boolean isKey =
          words.size() >= command.keys().first() && words.size() <= Math.abs(command.keys().last());
      int dice = random.nextInt(10);
      List<String> from = isKey || dice < 2 ? KEYS : dice < 8 ? usual : OTHERS;
      words.add(from.get(random.nextInt(from.size())));
    }
    return words;
  }
}
