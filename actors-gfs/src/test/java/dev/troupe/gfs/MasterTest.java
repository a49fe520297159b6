package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Listing;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The master's work for clients, with its operation log and its network. */
class MasterTest {

  @Test
  void aFileIsWrittenPublishedAndFound() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      assertThat(lease.replicas()).extracting(Address::node).containsExactly("s1", "s2", "s3");
      assertThat(lease.replicas()).contains(lease.primary());
      assertThat(world.servers.get("s1").replicas).containsKey(lease.handle());

      world.publish(draft.fileId(), "/texts/one", 77);

      Status stat = (Status) world.ask(id -> new Stat(client(), id, "/texts/one"));
      assertThat(stat.file().length()).isEqualTo(77);
      Listing listing =
          PackedListing.of(world.ask(id -> new ListFolder(client(), id, "/", "", 10, true)));
      assertThat(listing.files()).extracting(FileStatus::path).containsExactly("/texts");
      Places places = (Places) world.ask(id -> new Locate(client(), id, draft.fileId(), 0, 10));
      assertThat(places.chunks()).hasSize(1);
      assertThat(places.chunks().get(0).replicas()).hasSize(3);
    }
  }

  @Test
  void whatMakesNoSenseIsRefusedAndDisturbsNobody() {
    try (MasterWorld world = new MasterWorld(2, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      for (LongFunction<MasterRequest> senseless :
          List.<LongFunction<MasterRequest>>of(
              id -> new Stat(client(), id, null),
              id -> new MakeFolder(client(), id, null),
              id -> new Rename(client(), id, "/log", null, true),
              id -> new ListFolder(client(), id, "/", null, 5, true),
              id -> new Locate(client(), id, file, -1, 5),
              id -> new AskLease(client(), id, file, 7, 0, null),
              id -> new AskLease(client(), id, file, -1, 0, null),
              id -> new Publish(client(), id, file, "/log", 5, true))) {
        assertThat(world.ask(senseless)).isInstanceOf(Refused.class);
      }
      // A master that had failed would grant another one.
      assertThat(world.lease(file, 0, 0)).isEqualTo(lease);
    }
  }

  @Test
  void aChunkThatIsGivenUpWhileItIsMadeDisturbsNobody() {
    try (MasterWorld world = new MasterWorld(3, 3)) {
      long log = world.records("/log").fileId();
      Lease lease = world.lease(log, 0, 0);
      FileStatus draft = world.draft();
      world.lease(draft.fileId(), 0, 0);
      world.servers.values().forEach(server -> server.deaf = order -> true);
      world.tell(id -> new AskLease(client(), id, draft.fileId(), 1, 0, null));
      world.sim.runFor(Duration.ofSeconds(1));
      Status published = (Status) world.publish(draft.fileId(), "/a", 5);
      assertThat(published.file().chunks()).isEqualTo(1);
      world.servers.values().forEach(server -> server.deaf = order -> false);
      world.sim.runFor(Duration.ofSeconds(5));
      assertThat(world.lease(log, 0, 0)).isEqualTo(lease);
      assertThat(world.servers.get("s1").replicas).hasSize(2);
    }
  }

  @Test
  void aReplicaThatHasLostBytesDoesNotShortenTheOthers() {
    try (MasterWorld world = new MasterWorld(4, 3)) {
      long log = world.records("/log").fileId();
      Lease full = world.lease(log, 0, 0);
      long chunkSize = 64L << 20;
      world.servers.values().forEach(server -> server.grow(full.handle(), chunkSize));
      world.lease(log, 1, 0);
      world.servers.get("s2").grow(full.handle(), 100);

      Lease next = world.lease(log, 0, full.version());

      assertThat(next.length()).isEqualTo(chunkSize);
      assertThat(next.replicas()).extracting(Address::node).containsExactly("s1", "s3");
    }
  }

  @Test
  void aPublishedFileGetsNoLeaseForItsChunkOrAFurtherOne() {
    try (MasterWorld world = new MasterWorld(5, 3)) {
      long file = world.draft().fileId();
      world.lease(file, 0, 0);
      world.publish(file, "/a", 5);
      for (int chunk : List.of(0, 1)) {
        assertThat(world.ask(id -> new AskLease(client(), id, file, chunk, 0, null)))
            .isInstanceOfSatisfying(
                Refused.class, refused -> assertThat(refused.text()).contains("never changed"));
      }
    }
  }

  @Test
  void whoWaitsForAChunkBehindTheEndOfAPublishedFileHearsSo() {
    try (MasterWorld world = new MasterWorld(5, 3)) {
      long log = world.records("/log").fileId();
      Lease lease = world.lease(log, 0, 0);
      long draft = world.draft().fileId();
      world.lease(draft, 0, 0);
      world.servers.values().forEach(server -> server.deaf = order -> true);
      long asked = world.tell(id -> new AskLease(client(), id, draft, 1, 0, null));
      world.sim.runFor(Duration.ofSeconds(1));
      world.publish(draft, "/a", 5);
      world.sim.runFor(Duration.ofSeconds(12));

      assertThat(world.answers)
          .filteredOn(answer -> answer.id() == asked)
          .singleElement()
          .isInstanceOfSatisfying(
              Refused.class, refused -> assertThat(refused.why()).isEqualTo(Refusal.NOT_FOUND));
      // A master that had failed would grant another one.
      assertThat(world.lease(log, 0, 0)).isEqualTo(lease);
    }
  }

  @Test
  void filesFoldersAndChunksAreRefusedBeforeTheHeapIsFull() {
    try (MasterWorld world = new MasterWorld(6, 1, "troupe.gfs.master.files = 3")) {
      long log = world.records("/log").fileId();
      long draft = world.draft().fileId();
      world.lease(log, 0, 0);
      world.lease(log, 1, 0);
      world.lease(log, 2, 0);
      MasterRequest folder = new MakeFolder(client(), 77, "/b");
      assertThat(world.askAgain(new MakeFolder(client(), 76, "/a"))).isInstanceOf(Done.class);

      assertNoSpace(world.askAgain(folder));
      assertNoSpace(world.ask(id -> new OpenDraft(client(), id, 0, 0)));
      assertNoSpace(world.ask(id -> new CreateRecords(client(), id, "/more", 0, 0)));
      assertNoSpace(world.publish(draft, "/new/file", 0));
      assertNoSpace(world.ask(id -> new AskLease(client(), id, log, 3, 0, null)));
      assertThat(world.publish(draft, "/a/file", 0)).isInstanceOf(Status.class);

      world.ask(id -> new Delete(client(), id, "/a", true, true));
      assertThat(world.askAgain(folder)).isInstanceOf(Done.class);
    }
  }

  private static void assertNoSpace(GfsMessage.Answer answer) {
    Refused refused = (Refused) answer;
    assertThat(refused.why()).isEqualTo(Refusal.NO_ROOM);
    assertThat(refused.text()).contains("troupe.gfs.master.files");
  }
}
