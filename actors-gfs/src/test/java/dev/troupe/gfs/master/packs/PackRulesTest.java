package dev.troupe.gfs.master.packs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.PackContent;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.VolatileState;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.PackEntry;
import dev.troupe.gfs.master.metadata.PackTable;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.PackMessage.MovePacked;
import dev.troupe.gfs.protocol.PackMessage.OpenPack;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.audit.Audit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** The master's rules for packs, without actors. */
class PackRulesTest {

  private static final Address CLIENT = new Address("n1", "", 0, "client");

  private static final int SIZE = 8_000;

  private boolean full;

  private final GfsSettings settings = settings(1_000);
  private Turn turn = new Turn(Metadata.EMPTY, 0, 1);
  private Packs packs = new Packs(settings);

  private static GfsSettings settings(int maxBytes) {
    return GfsSettings.of(
        ConfigFactory.parseString(
                "troupe.gfs.packs { size = " + SIZE + ", max-file-size = " + maxBytes + " }")
            .withFallback(ConfigFactory.load()));
  }

  private Namespace names() {
    return turn.state().names();
  }

  private Answer ask(PackMessage.PackRequest request) {
    Decision decision = packs.decide(turn, request, bytes -> full);
    decision.events().forEach(turn::record);
    return decision.answer();
  }

  private long open() {
    long id = ((Status) ask(new OpenPack(CLIENT, 1, 0))).file().fileId();
    turn.record(new GfsEvent.ChunkAdded(id, turn.state().nextHandle()));
    return id;
  }

  private Answer publish(long pack, int offset, int length, String path) {
    return ask(
        new PackMessage.PublishPacked(
            CLIENT, 1, new PackRange(pack, offset, length), 0, path, false));
  }

  private long put(long pack, int offset, int length, String path) {
    return ((Status) publish(pack, offset, length, path)).file().fileId();
  }

  private void forget(String path, long id) {
    turn.record(new GfsEvent.Deleted(path));
    turn.record(new GfsEvent.Forgotten(List.of(id)));
  }

  private void tickAfter(Duration time) {
    turn = new Turn(turn.state(), turn.nanos() + time.toNanos(), 1);
    packs.tick(turn);
  }

  private boolean offersPacks() {
    return packs
        .terms(turn.state(), new GfsMessage.Stat(CLIENT, 1, "/", false, false, true))
        .isPresent();
  }

  @Test
  void withoutTheSettingOrWithoutRoomOnlyCompactionGetsPacks() {
    open();
    full = true;
    assertThat(ask(new OpenPack(CLIENT, 1, 0))).isInstanceOf(Refused.class);
    assertThat(ask(new OpenPack(CLIENT, 1, 3))).isInstanceOf(Status.class);
    full = false;
    packs = new Packs(settings(0));
    assertThat(offersPacks()).isFalse();
    assertThat(ask(new OpenPack(CLIENT, 1, 0))).isInstanceOf(Refused.class);
    assertThat(ask(new OpenPack(CLIENT, 1, 3))).isInstanceOf(Status.class);
  }

  @Test
  void aRangeMustLieInThePack() {
    long pack = open();
    assertThat(
            List.of(
                publish(pack, -1, 5, "/a"),
                publish(pack, 0, 0, "/a"),
                publish(pack, SIZE - 4, 5, "/a"),
                publish(pack + 1, 0, 5, "/a")))
        .allMatch(Refused.class::isInstance);
    assertThat(publish(pack, SIZE - 5, 5, "/a")).isInstanceOf(Status.class);
  }

  @Test
  void aPackClosesWhenItsWriterIsSilent() {
    long pack = open();
    put(pack, 0, 10, "/a");
    tickAfter(Duration.ZERO);
    tickAfter(Duration.ofSeconds(100));
    assertThat(packs.renew(turn, pack)).isTrue();
    tickAfter(Duration.ofSeconds(100));
    assertThat(names().file(pack).isOpen()).isTrue();
    tickAfter(Duration.ofSeconds(100));
    assertThat(packs.renew(turn, pack)).isFalse();
    assertThat(names().file(pack).isOpen()).isFalse();
  }

  @Test
  void aLargeSnapshotKeepsThePackThatAFileHasLeft() {
    long pack = open();
    long file = put(pack, 0, 10, "/d/a");
    long other = open();
    turn.record(new GfsEvent.PackClosed(pack));
    turn.record(new GfsEvent.SnapshotBegun("/d", "/copy", "n1", "c", 1));
    ask(new MovePacked(CLIENT, 1, pack, other, List.of(file), List.of(7)));
    tickAfter(Duration.ZERO);
    turn.record(new GfsEvent.SnapshotAdvanced(10));
    turn.record(new GfsEvent.SnapshotEnded(true));
    tickAfter(Duration.ZERO);
    assertThat(names().file(pack).namedInPack(5))
        .singleElement()
        .satisfies(copy -> assertThat(copy.path()).hasToString("/copy/a"));
    assertThat(names().pack(pack).liveBytes()).isEqualTo(10);
  }

  @Test
  void aMovePassesOverFilesThatHaveLeftThePack() {
    long pack = open();
    long gone = put(pack, 0, 10, "/gone");
    long moved = put(pack, 10, 10, "/moved");
    long stays = put(pack, 20, 10, "/stays");
    long first = open();
    long second = open();
    forget("/gone", gone);
    ask(new MovePacked(CLIENT, 1, pack, first, List.of(moved), List.of(0)));
    ask(new MovePacked(CLIENT, 2, pack, second, List.of(gone, moved, stays), List.of(0, 10, 20)));
    assertThat(names().file(moved).row().range()).isEqualTo(new PackRange(first, 0, 10));
    assertThat(names().pack(second)).isEqualTo(new PackEntry(second, true, false, 30, 10));
    assertThat(names().pack(pack).liveBytes()).isZero();
  }

  @Test
  void aCheckpointHasThePacksAndTheirFiles() {
    long pack = open();
    long file = put(pack, 5, 10, "/a");
    List<Checkpoint.Piece> pieces = new ArrayList<>();
    Checkpoint.pieces(turn.state(), 256).forEachRemaining(pieces::add);
    Namespace read = Checkpoint.of(turn.state(), pieces.size()).state(pieces).names();
    assertThat(read.pack(pack)).isEqualTo(new PackEntry(pack, true, false, 15, 10));
    assertThat(read.file(pack).row()).isEqualTo(names().file(pack).row());
    assertThat(PackTable.files(read, pack))
        .extracting(FileEntry::row)
        .containsExactly(names().file(file).row());
  }

  @Test
  void aPackedFileHasAnOrdinaryRowBeforeItsRangeAndIsReadButNotReopened() {
    long file = put(open(), 5, 10, "/a");
    FileRow row = names().file(file).row();
    byte[] ordinary = row.inPack(0, 0).sized(10, 1, file).pack();
    assertThat(row.pack()).startsWith(ordinary);

    assertThat(answer(new GfsMessage.Reopen(CLIENT, 3, "/a", 0, -1)))
        .isInstanceOf(PackMessage.StillPacked.class);
    assertThat(answer(new GfsMessage.Reopen(CLIENT.of(SharedName.PREFIX + 1), 3, "/a", 0, -1)))
        .isInstanceOf(GfsMessage.Refused.class);
    assertThat(answer(new GfsMessage.Locate(CLIENT, 4, file, 0, 1)))
        .isInstanceOf(GfsMessage.Places.class);
  }

  private KryoMessage answer(GfsMessage.MasterRequest request) {
    Turn own = new Turn(turn.state(), 0, 1);
    new VolatileState(settings, Peers.NONE, CLIENT, new SplittableRandom(1), new Audit(), 0)
        .take(own, request);
    List<KryoMessage> sent = new ArrayList<>();
    own.sendAll(
        new Network() {
          @Override
          public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
            throw new UnsupportedOperationException();
          }

          @Override
          public void unregister(String actor) {}

          @Override
          public void send(Address to, KryoMessage message) {
            sent.add(message);
          }
        });
    return sent.get(0);
  }

  @Test
  void aCompactionTakesSparsePacksAsFarAsTheyFit() {
    List<Long> ids = new ArrayList<>();
    for (int live : List.of(3_000, 4_000, 3_000, 3_000, 1_000)) {
      long pack = open();
      put(pack, SIZE - live, live, "/" + pack);
      turn.record(new GfsEvent.PackClosed(pack));
      ids.add(pack);
    }
    List<PackEntry> all = ids.stream().map(names()::pack).toList();
    assertThat(CompactionRules.choose(names(), all, SIZE))
        .containsExactly(all.get(0), all.get(2), all.get(4));
    assertThat(CompactionRules.choose(names(), all.subList(1, 2), SIZE)).isEmpty();
    assertThat(CompactionRules.contents(names(), all, SIZE))
        .extracting(PackContent::packId)
        .containsExactly(ids.get(0), ids.get(1));
  }
}
