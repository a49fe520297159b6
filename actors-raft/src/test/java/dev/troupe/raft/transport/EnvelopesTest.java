package dev.troupe.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.raft.RaftKryo;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.transport.HeartbeatHub.Beat;
import dev.troupe.raft.transport.HeartbeatHub.Bundle;
import dev.troupe.raft.transport.HeartbeatHub.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvelopesTest {

  private static final long WIDEST = Long.MAX_VALUE;

  private final KryoCodec codec = KryoCodec.of(new RaftKryo());

  @ParameterizedTest
  @ValueSource(ints = {10, 300, 20_000, 100_000})
  void eachPeerGetsItsMessagesInOrderAndNoSharedEnvelopeIsTooLarge(int longestCommand) {
    Map<String, List<Beat>> given = Map.of("a", new ArrayList<>(), "b", new ArrayList<>());
    Map<String, List<Beat>> sent = Map.of("a", new ArrayList<>(), "b", new ArrayList<>());
    List<Integer> sizes = new ArrayList<>();
    Envelopes envelopes =
        new Envelopes(
            (peer, bundle) -> {
              byte[] bytes = codec.toBytes(bundle);
              List<Beat> read = ((Bundle) codec.fromBytes(bytes)).beats();
              assertThat(read).hasSameSizeAs(bundle.beats()).startsWith(Bundle.URGENT);
              sent.get(peer).addAll(bundle.beats().subList(1, read.size()));
              sizes.add(read.size() == 2 ? 0 : bytes.length);
            });
    Random random = new Random(longestCommand);
    int count = 1_000;
    for (int i = 0; i < count; i++) {
      String peer = random.nextBoolean() ? "a" : "b";
      RaftMessage message = append(random.nextInt(longestCommand));
      given.get(peer).add(new Beat("g" + i, message));
      envelopes.add(new Send(peer, "g" + i, message));
    }
    envelopes.flush();
    envelopes.flush();

    assertThat(sent).isEqualTo(given);
    assertThat(sizes).allMatch(size -> size <= Envelopes.MAX_BYTES).hasSizeLessThan(count);
  }

  private static RaftMessage append(int commandBytes) {
    Entry entry =
        new Entry(
            WIDEST, WIDEST, Entry.Kind.COMMAND, WIDEST, WIDEST, WIDEST, new byte[commandBytes]);
    return new RaftMessage.AppendEntries(
        "n1", WIDEST, WIDEST, WIDEST, List.of(entry), WIDEST, WIDEST);
  }
}
