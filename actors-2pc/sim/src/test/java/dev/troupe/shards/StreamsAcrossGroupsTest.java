package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Consumer groups in a store of two Raft groups. */
class StreamsAcrossGroupsTest extends StoreScene {
  private static final String A = FIRST + "-stream";
  private static final String B = LAST + "-stream";

  StreamsAcrossGroupsTest() {
    super(List.of(), "troupe.raft.snapshot.log-bytes = 1 MiB");
  }

  private static byte[] command(String line) {
    return Said.command(line.replace("@A", A).replace("@B", B));
  }

  private String ask(String line) {
    return Said.shown(world.await(world.call(node(), command(line))));
  }

  private void divide() {
    grow("kv2");
    move(FIRST, "kv");
    move(LAST, "kv2");
    world.awaitTransfers();
    ask("xgroup create @A g 0 mkstream");
    ask("xgroup create @B g 0 mkstream");
  }

  @Test
  void aPendingListBeyondALogEntryIsReadOverGroupsAndMovesWhole() {
    divide();
    ask("eval for\ti=1,2000\tdo\tredis.call('xadd',KEYS[1],i,'f','v')end 1 @A");
    String consumer = "c".repeat(1_000);
    ask("xreadgroup group g " + consumer + " count 1998 streams @A >");
    ask("xadd @B 1 f w");
    assertThat(ask("xreadgroup group g d streams @A @B-none > >")).startsWith("-NOGROUP");
    String both = A + " 1999-0 f v " + B + " 1-0 f w";
    assertThat(ask("xread count 1 streams @A @B 1998 0")).isEqualTo(both);
    assertThat(ask("xreadgroup group g d count 1 streams @A @B > >")).isEqualTo(both);
    String memory = ask("memory usage @A");
    move(FIRST, "kv2");
    world.awaitTransfers();
    assertThat(ask("xpending @A g")).isEqualTo("1-0 1999-0 " + consumer + " 1998 d 1");
    assertThat(ask("memory usage @A")).isEqualTo(memory);
    assertMembersAgree();
  }

  @Test
  void idleConsumersWriteNothingAndHearOfEachChangeAtOnce() {
    divide();
    ask("xgroup create @B h 0");
    SimulatedHubs hubs = new SimulatedHubs(world);
    List<CompletableFuture<byte[]>> workers =
        Stream.of("g a", "g b", "h c", "h d")
            .map(
                who ->
                    hubs.block(
                        "n2", command("xreadgroup group " + who + " block 0 streams @B >"), false))
            .toList();
    pass(1_000);
    assertThat(ask("xinfo consumers @B g")).contains("name a", "name b");
    List<Call.Kind> calls = new ArrayList<>();
    world.onAsked =
        asked -> {
          calls.add(asked.call().kind());
          asked.send();
        };
    pass(10_000);
    assertThat(calls).containsOnly(Call.Kind.READ);
    String entry = B + " 1-0 f v";
    assertThat(after("xadd @B 1 f v", workers)).containsExactly(entry, "waits", entry, "waits");
    assertThat(after("xgroup destroy @B g", workers))
        .containsExactly(entry, "-NOGROUP", entry, "waits");
    assertThat(after("del @B", workers)).endsWith("-NOGROUP");
  }

  @Test
  void aWaitInVainShowsThatTheOwnerOfPendingEntriesLives() {
    divide();
    ask("xadd @B 1 f v");
    ask("xreadgroup group g c streams @B >");
    pass(5_000);
    world.await(
        new SimulatedHubs(world)
            .block("n2", command("xreadgroup group g c block 100 streams @B >"), false));
    assertThat(world.await(world.call("n1", command("xinfo consumers @B g"))))
        .asString()
        .containsPattern("(?s)idle..:[0-9]{1,3}\r.*inactive..:5[0-9]{3}\r");
  }

  private Stream<String> after(String line, List<CompletableFuture<byte[]>> workers) {
    ask(line);
    pass(300);
    return workers.stream()
        .map(
            worker ->
                worker.isDone() ? Said.shown(worker.join()).replaceAll(" No such.*", "") : "waits");
  }
}
