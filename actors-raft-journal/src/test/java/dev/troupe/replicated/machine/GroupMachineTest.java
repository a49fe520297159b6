package dev.troupe.replicated.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Acquire;
import dev.troupe.replicated.protocol.GroupMessage.Active;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.BeginBlob;
import dev.troupe.replicated.protocol.GroupMessage.Blob;
import dev.troupe.replicated.protocol.GroupMessage.Claim;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Entries;
import dev.troupe.replicated.protocol.GroupMessage.Expire;
import dev.troupe.replicated.protocol.GroupMessage.Granted;
import dev.troupe.replicated.protocol.GroupMessage.Leases;
import dev.troupe.replicated.protocol.GroupMessage.ListLeases;
import dev.troupe.replicated.protocol.GroupMessage.Part;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import dev.troupe.replicated.protocol.GroupMessage.ReadPart;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.Release;
import dev.troupe.replicated.protocol.GroupMessage.Renew;
import dev.troupe.replicated.protocol.GroupMessage.SaveSnapshot;
import dev.troupe.replicated.protocol.GroupMessage.Snapshot;
import dev.troupe.replicated.protocol.GroupMessage.WithToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of the group, one request at a time, on RocksDB. */
class GroupMachineTest {
  private static final byte[] ID = Streams.events("a");

  private final RocksMachine machine = new RocksMachine();
  private long index;
  private long time;
  @TempDir Path dir;

  @BeforeEach
  void open() throws IOException {
    assertThat(machine.open(Files.createDirectory(dir.resolve("state")))).isZero();
  }

  @AfterEach
  void close() {
    machine.close();
  }

  private GroupMessage ask(GroupMessage request) {
    return Wire.read(GroupMessage.class, machine.apply(++index, time, Wire.bytes(request)));
  }

  /** An encoded event begins with 17 bytes that have its time. */
  private Append write(String writer, long sequence, String event) {
    byte[] bytes = ("%17s".formatted(index) + writer + event).getBytes(StandardCharsets.UTF_8);
    return new Append(writer, List.of(new Entries(ID, sequence, 0, List.of(bytes))));
  }

  private void assertDone(GroupMessage... requests) {
    Stream.of(requests).forEach(request -> assertThat(ask(request)).isEqualTo(new Done()));
  }

  private void assertRefused(GroupMessage request, boolean fenced) {
    assertThat(ask(request))
        .isInstanceOfSatisfying(Refused.class, no -> assertThat(no.fenced()).isEqualTo(fenced));
  }

  @Test
  void aNewWriterShutsOutEachEarlierOneForEver() throws IOException {
    assertDone(write("A", 1, "x"), write("B", 2, "y"), write("C", 3, "z"), new DeleteEvents(ID, 3));
    machine.checkpoint(dir.resolve("checkpoint"), index);
    machine.close();
    assertThat(machine.open(dir.resolve("checkpoint"))).isEqualTo(index);

    assertRefused(write("A", 2, "y"), true);
    assertRefused(write("A", 4, "y"), true);
    assertRefused(write("B", 4, "y"), true);
    assertRefused(write("C", 5, "a gap"), false);
    assertDone(write("C", 4, "y"));
  }

  @Test
  void onlyAnIdenticalWriteMayBeRepeated() {
    assertDone(write("A", 1, "x"));
    assertDone(write("A", 1, "x"));
    assertRefused(write("A", 1, "other"), true);
    assertDone(write("B", 2, "y"), write("A", 1, "x"), write("B", 3, "z"));
  }

  @Test
  void aLateClaimUnseatsNobodyAndAnOldTokenWritesNothing() {
    Active first = (Active) ask(new Claim("s", "n1", 1, 1));
    Active second = (Active) ask(new Claim("s", "n2", 2, 1));
    assertThat(List.of(ask(new Claim("s", "n1", 1, 2)), ask(second.claim()))).containsOnly(second);
    assertRefused(new WithToken("s", first.token(), write("A", 1, "x")), true);
    assertDone(new WithToken("s", second.token(), write("B", 1, "x")));
  }

  @Test
  void lateRequestsEndNoLaterLease() {
    Granted first = (Granted) ask(new Acquire("l", "n1", 7, 1, 1_000));
    Granted second = (Granted) ask(new Acquire("l", "n1", 7, 2, 1_000));
    Granted renewed = (Granted) ask(new Renew("l", second.token()));
    assertDone(new Release("l", 7, 1), new Expire("l", second.version()));
    assertRefused(first.request(), true);
    assertRefused(new Renew("l", first.token()), true);
    assertRefused(new Acquire("l", "n1", 8, 5, 1_000), true);
    assertThat(ask(new ListLeases())).isEqualTo(new Leases(List.of(renewed)));
  }

  @Test
  void anAbandonedUploadGoesAndASavedSnapshotStays() {
    Blob saved = (Blob) ask(new BeginBlob(1, ID));
    Blob abandoned = (Blob) ask(new BeginBlob(2, ID));
    SaveSnapshot save = new SaveSnapshot(ID, new Snapshot(1, 1, ID, saved));
    assertDone(write("A", 1, "x"), save, save, new DeleteEvents(ID, 1));
    time += Duration.ofHours(2).toMillis();
    ask(new BeginBlob(1, ID));

    assertRefused(new ReadPart(abandoned.number(), 0), false);
    assertThat(ask(new ReadPart(saved.number(), 0))).isInstanceOf(Part.class);
    assertRefused(new ReadEvents(ID, 1, 1, 1, true), false);
  }

  @Test
  void eachWriteOfABatchIsJudgedByItself() {
    List<byte[]> writes =
        Stream.of(write("A", 1, "x"), write("B", 1, "y"), write("A", 2, "z"))
            .map(Wire::bytes)
            .toList();
    assertThat(((GroupMessage.Batch) ask(new GroupMessage.Batch(writes))).messages())
        .map(reply -> Wire.read(GroupMessage.class, reply))
        .hasExactlyElementsOfTypes(Done.class, Refused.class, Done.class);
  }
}
