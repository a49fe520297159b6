package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client decides by itself. */
class RulesTest {

  private static Address at(String node, String host) {
    return new Address(node, host, 1, GfsActors.CHUNK_SERVER);
  }

  @Test
  void theSameNodeIsNearestThenTheSameMachine_2_7_2() {
    Address same = at("n2", "h2");
    Address beside = at("n3", "h2");
    Address far = at("n1", "h1");
    List<Address> replicas = List.of(far, beside, same);
    for (int turn = 0; turn < 3; turn++) {
      assertThat(Rules.nearestFirst(replicas, same.of("client"), turn))
          .containsExactly(same, beside, far);
    }
  }

  @Test
  void theSameSubnetIsNearerThanAnother_3_2() {
    Address near = at("n3", "10.0.1.7");
    List<Address> replicas = List.of(at("n1", "10.0.11.2"), at("n2", "10.0.2.2"), near);
    for (int turn = 0; turn < 3; turn++) {
      assertThat(Rules.nearestFirst(replicas, at("c", "10.0.1.2"), turn)).startsWith(near);
    }
  }

  @Test
  void namesTellNoDistance() {
    List<Address> replicas = List.of(at("n1", "a.example"), at("n2", "b.example"));
    assertThat(List.of(0, 1))
        .extracting(turn -> Rules.nearestFirst(replicas, at("c", "a.test"), turn).get(0))
        .containsExactlyInAnyOrderElementsOf(replicas);
  }

  @Test
  void aLateAnswerDoesNotBringBackAChunkThatWasCopiedOnWrite_3_4() {
    ReadPlaces places = new ReadPlaces(64);
    ReadPlaces.Chunk chunk = new ReadPlaces.Chunk(7, 0);
    ChunkPlace shared = new ChunkPlace(0, 70, 9, List.of(), false, List.of(), null);
    ChunkPlace copy = new ChunkPlace(0, 71, 3, List.of(), false, List.of(), null);
    places.put(7, shared);
    places.put(7, copy);
    places.put(7, shared);
    assertThat(places.get(chunk)).isEqualTo(copy);

    places.forget(chunk);
    places.put(7, shared);
    assertThat(places.get(chunk)).isNull();
  }

  @Test
  void aMasterWithoutReportsLeavesTheCachedReplicas() {
    ReadPlaces places = new ReadPlaces(64);
    ChunkPlace known = new ChunkPlace(0, 70, 9, List.of(at("n1", "h1")), false, List.of(), null);
    places.putIfKnown(7, known);
    places.putIfKnown(7, new ChunkPlace(0, 70, 9, List.of(), false, List.of(), null));
    assertThat(places.get(new ReadPlaces.Chunk(7, 0))).isEqualTo(known);
  }

  @Test
  void equallyNearReplicasShareTheLoad() {
    List<Address> replicas = List.of(at("n1", "h1"), at("n2", "h2"), at("n3", "h3"));
    Address client = new Address("c", "", 0, "client");
    assertThat(List.of(0, 1, 2))
        .extracting(turn -> Rules.nearestFirst(replicas, client, turn).get(0).node())
        .containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  @Test
  void bytesAreCutWhereAChunkEnds() {
    List<WritePart> parts = WriteRules.cut(90, 100, new byte[120]);
    assertThat(parts).extracting(WritePart::chunk).containsExactly(0, 1, 2);
    assertThat(parts).extracting(WritePart::offset).containsExactly(90L, 0L, 0L);
    assertThat(parts).extracting(part -> part.bytes().length).containsExactly(10, 100, 10);
    assertThat(WriteRules.cut(100, 100, new byte[100])).hasSize(1);
    assertThat(WriteRules.cut(100, 100, new byte[0])).isEmpty();
  }

  @Test
  void whatIsLeftOfAPartBeginsWhereTheVersionDoes_3_1() {
    WritePart part = new WritePart(0, 10, new byte[] {1, 2, 3, 4});
    assertThat(part.from(5)).isSameAs(part);
    assertThat(part.from(12).offset()).isEqualTo(12);
    assertThat(part.from(12).bytes()).containsExactly(3, 4);
  }

  @Test
  void aRangeIsReadInThePiecesInWhichItWasWritten() {
    long chunk = 2L * GfsLimits.PIECE + 10;
    List<ReadRules.Piece> pieces = new ArrayList<>();
    ReadRules.pieces(chunk, 5, chunk + 7).forEachRemaining(pieces::add);
    assertThat(pieces)
        .containsExactly(
            new ReadRules.Piece(0, 5, GfsLimits.PIECE - 5),
            new ReadRules.Piece(0, GfsLimits.PIECE, GfsLimits.PIECE),
            new ReadRules.Piece(0, 2L * GfsLimits.PIECE, 10),
            new ReadRules.Piece(1, 0, 7));
    assertThat(ReadRules.pieces(chunk, 5, 5)).isExhausted();
    assertThat(ReadRules.pieces(chunk, 5, 5 + GfsLimits.PIECE))
        .toIterable()
        .containsExactly(new ReadRules.Piece(0, 5, GfsLimits.PIECE));
  }

  @Test
  void aVersionIsGivenUpOnlyWhenItGetsNowhere() {
    assertThat(WriteRules.failedVersion(null, 9, 1)).isEqualTo(9);
    assertThat(WriteRules.failedVersion(Refusal.FAILED, 9, 1)).isEqualTo(9);
    assertThat(WriteRules.failedVersion(Refusal.BUSY, 9, 1)).isZero();
    assertThat(WriteRules.failedVersion(Refusal.STALE, 9, 3)).isEqualTo(9);
  }

  @Test
  void messagesNameThePathOnceAndShortly() {
    assertThat(new GfsException(Refusal.NOT_FOUND, "/a", "there is no /a"))
        .hasMessage("there is no /a");
    assertThat(new GfsException(Refusal.FAILED, "/a", "is lost")).hasMessage("/a: is lost");
    String path = "/" + "x".repeat(5000);
    assertThat(new GfsException(Refusal.BAD_REQUEST, path, path + " is too long").getMessage())
        .contains("it is too long")
        .hasSizeLessThan(250);
  }

  /** Seed 3701904 of the simulation. */
  @Test
  void aMissingReplicaDoesNotPassForAMissingFile() {
    ChunkPlace place =
        new ChunkPlace(
            0, 70, 9, List.of(new Address("n1", "", 0, "server")), false, List.of(), null);
    var last = new GfsMessage.Refused(1, Refusal.NOT_FOUND, "there is no replica");

    GfsException failure = Rules.unreadable("/a", place, last);

    assertThat(failure.why()).isEqualTo(Refusal.FAILED);
    assertThat(failure).hasMessageContaining("chunk 0 on n1: there is no replica");
  }
}
