package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.command.Rebuild;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.raft.kv.value.StreamValue;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumer groups in the machine: their copies, their memory, and the logs of revision 5. */
class ConsumerGroupsTest {
  private static final int TODAY = Revision.COLLECTIONS.flag() | Revision.ATTEMPTS.flag();
  private static final String CALL = "return redis.pcall(unpack(ARGV))";

  /** A number behind # is the bound of a random one. */
  private static final List<String> FORMS =
      List.of(
          "XADD x 0-* f #9",
          "XADD x MAXLEN 300 0-* f #9",
          "XDEL x 0-#900",
          "XGROUP CREATE x g#3 0 MKSTREAM",
          "XGROUP DESTROY x g#200",
          "XGROUP SETID x g#99 0-#400",
          "XGROUP DELCONSUMER x g#9 c#12",
          "XREADGROUP GROUP g#3 c#3 COUNT #9 STREAMS x >",
          "XREADGROUP GROUP g#3 c#12 STREAMS x 0-#400",
          "XACK x g#3 0-#400",
          "XCLAIM x g#3 c#12 #50 0-#400",
          "XAUTOCLAIM x g#3 c#12 #50 0-#400 COUNT 2",
          "XPENDING x g#3");

  private final Kv kv = new Kv();

  private String apply(byte[] command) {
    return Kv.text(kv.machine.apply(++kv.index, ++kv.time, command));
  }

  private static byte[] command(int flags, String line) {
    return CollectionsTest.script(flags, CALL, line.split(" ", -1));
  }

  private String ask(String line) {
    return apply(command(TODAY, line));
  }

  private String shown(String key) {
    return ask("XINFO STREAM " + key + " FULL COUNT 0");
  }

  private StreamValue stream() {
    return (StreamValue) new KvRows(kv.machine).read(new byte[] {'x'}).collection();
  }

  private static byte[] any(Random random) {
    return command(
        TODAY,
        Pattern.compile("#([0-9]+)")
            .matcher(FORMS.get(random.nextInt(FORMS.size())))
            .replaceAll(bound -> "" + random.nextInt(Integer.parseInt(bound.group(1)))));
  }

  private void fill(Random random) {
    IntStream.range(0, 2_000).forEach(i -> apply(any(random)));
    assertThat(stream().parts().size() - stream().size()).isGreaterThan(100);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRestoredMemberAnswersAsTheOthers(long seed) throws IOException {
    Random random = new Random(seed);
    fill(random);
    KvUsage usage = new KvUsage();
    KvStateMachine restored = Kv.restored(Kv.snapshot(kv.machine), usage);
    for (int i = 0; i < 1_000; i++) {
      byte[] command = any(random);
      assertThat(apply(command))
          .doesNotStartWith("-ERR")
          .isEqualTo(Kv.text(restored.apply(kv.index, kv.time, command)));
    }
    assertThat(Kv.snapshot(restored)).isEqualTo(Kv.snapshot(kv.machine));
    assertThat(usage.bytes()).isEqualTo(kv.usage.bytes());
    assertThat(stream().bytes() - stream().emptied().bytes())
        .isEqualTo(stream().parts().stream().mapToLong(Element::bytes).sum());
  }

  @Test
  void fragmentsBackupsAndDumpsKeepEverything() {
    fill(new Random(3));
    List<Element> parts = stream().parts();
    Aggregate copy = stream().emptied();
    for (int from = 0; from < parts.size(); from += 7) {
      Fragment sent =
          new Fragment(
              stream().emptied(),
              from,
              parts.size(),
              parts.subList(from, Math.min(parts.size(), from + 7)));
      Fragment fragment = Fragment.fromBytes(sent.toBytes()).orElseThrow();
      copy = copy.extend(fragment.elements());
      for (byte[][] words : Rebuild.commands(new byte[] {'b'}, fragment)) {
        ask(String.join(" ", Stream.of(words).map(word -> new String(word, ISO_8859_1)).toList()));
      }
    }
    new KvRows(kv.machine)
        .write(new byte[] {'f'}, new KvRow(new byte[0], Store.NEVER, 0, copy), ++kv.index);
    assertThat(List.of(shown("b"), shown("f"))).containsOnly(shown("x"));
    apply(CollectionsTest.script(TODAY, "redis.call('restore', 'd', 0, redis.call('dump', 'x'))"));
    String notDumped = "active-time :-?[0-9]+";
    assertThat(shown("d").replaceAll(notDumped, ""))
        .isEqualTo(shown("x").replaceAll(notDumped, ""));
  }

  @Test
  void aLimitUndoesTheDeliveriesOfItsScript() {
    ask("XADD x 1 f v");
    ask("XGROUP CREATE x g 0");
    String before = shown("x");
    String read = "redis.call('xreadgroup', 'group', 'g', ('c'):rep(n), 'streams', 'x', '>')";
    assertThat(apply(CollectionsTest.script(TODAY, "for n = 1024, 1025 do " + read + " end")))
        .startsWith("-TOOLARGE");
    assertThat(shown("x")).isEqualTo(before);
  }

  @Test
  void entriesOfRevision5CountNothingAndKnowNoGroups() {
    Stream.of("XADD x 1 f v", "XADD x 2 f v", "XDEL x 1", "XSETID x 3 ENTRIESADDED 9")
        .forEach(line -> apply(command(Revision.COLLECTIONS.flag(), line)));
    assertThat(apply(command(Revision.COLLECTIONS.flag(), "XGROUP CREATE x g 0")))
        .startsWith("-UNSUPPORTED");
    assertThat(Fragment.whole(stream()).toBytes()).as("the type, and four marks").startsWith(5, 4);
    ask("XADD x MAXLEN 1 4 f v");
    assertThat(shown("x")).contains("entries-added :2");
  }
}
