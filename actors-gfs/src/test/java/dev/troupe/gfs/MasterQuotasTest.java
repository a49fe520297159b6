package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.AttributeMessage.QuotaListing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The corners of quotas that the simulation's recount does not judge. */
class MasterQuotasTest {
  private final MasterWorld world = new MasterWorld(1, 3, "troupe.gfs.chunk-size = 4 KiB");

  @AfterEach
  void close() {
    world.close();
  }

  private Answer set(String path, long bytes, long files) {
    return world.ask(id -> new AttributeMessage.SetQuota(client(), id, path, bytes, files));
  }

  private Answer mkdir(String path) {
    return world.ask(id -> new GfsMessage.MakeFolder(client(), id, path));
  }

  private Answer rename(String from, String to) {
    return world.ask(id -> new GfsMessage.Rename(client(), id, from, to, false));
  }

  private Answer delete(String path) {
    return world.ask(id -> new GfsMessage.Delete(client(), id, path, true));
  }

  private Answer chunk(FileStatus draft, int index) {
    return world.ask(
        id -> new AskLease(client(), id, draft.fileId(), index, 0, null, true, "/q/f"));
  }

  private QuotaListing quotas(String path, String belowAfter) {
    return (QuotaListing)
        world.ask(id -> new AttributeMessage.Summarize(client(), id, path, true, belowAfter));
  }

  private static String refusal(Answer answer) {
    assertThat(answer).isInstanceOf(Refused.class);
    return ((Refused) answer).text();
  }

  @Test
  void aRefusalNamesTheQuotaAndDropsTheDraft() {
    world.published("/q/a", 3);
    set("/q", 599, Quota.NONE);
    long draft = world.draft().fileId();
    world.lease(draft, 0, 0);

    assertThat(refusal(world.publish(draft, "/q/b", 100)))
        .isEqualTo(
            "quota exceeded: the byte quota of /q is 599 bytes, of which 300 are in use,"
                + " and this needs at least 300 more (each replica counts)");
    assertThat(refusal(world.publish(draft, "/b", 100))).contains("given up");
  }

  @Test
  void aboveItsQuotaAFolderStillLetsFilesMoveAndGo() {
    List.of("/q/a", "/q/b", "/q/sub/c").forEach(path -> world.published(path, 3));
    set("/q", 0, 1);

    assertThat(rename("/q/a", "/q/sub/a")).isInstanceOf(Done.class);
    assertThat(rename("/q/b", "/b")).isInstanceOf(Done.class);
    assertThat(refusal(rename("/b", "/q/b"))).contains("the file quota of /q is 1 ");
    assertThat(delete("/q/sub")).isInstanceOf(Done.class);
    assertThat(quotas("/q", null).quotas()).containsExactly(new Quota("/q", 0, 1, 0, 1, 600, 3));
  }

  @Test
  void aQuotaStaysWithItsPath() {
    mkdir("/home/ann");
    set("/home/ann", Quota.NONE, 2);
    rename("/home", "/old");

    assertThat(mkdir("/old/ann/a/b")).isInstanceOf(Done.class);
    assertThat(refusal(mkdir("/home/ann/a/b"))).contains("/home/ann is 2 ");
    assertThat(refusal(rename("/old", "/home"))).contains("/home/ann is 2 ");
    set("/home/ann", Quota.NONE, Quota.NONE);
    assertThat(rename("/old", "/home")).isInstanceOf(Done.class);
  }

  @Test
  void theOldestDeletionsGoOnceTheyExceedTheQuota() {
    mkdir("/q");
    set("/q", 700, Quota.NONE);
    for (int i = 0; i < 5; i++) {
      world.published("/q/" + i, 3);
      delete("/q/" + i);
    }
    Answer kept = world.ask(id -> new GfsMessage.ListDeleted(client(), id, "/", "", 0));

    assertThat(((GfsMessage.DeletedListing) kept).files())
        .extracting(one -> one.file().path())
        .containsExactly("/q/3", "/q/4");
  }

  @Test
  void draftsCountTogetherUntilOneFallsSilent() {
    mkdir("/q");
    set("/q", 20_000, Quota.NONE);
    FileStatus killed = world.draft();
    FileStatus second = world.draft();
    chunk(killed, 0);
    chunk(second, 0);

    assertThat(chunk(killed, 1)).isInstanceOf(Leased.class);
    assertThat(refusal(chunk(second, 1))).contains("12,291 are in use");
    world.sim.runFor(Duration.ofSeconds(31));
    assertThat(chunk(second, 1)).isInstanceOf(Leased.class);
    assertThat(refusal(chunk(second, 2))).contains("at least 24,579 more");
  }

  @Test
  void whatTakesNoQuotaIsRefused() {
    world.published("/q/file", 3);

    assertThat(refusal(set("/", 1, 1))).contains("the root");
    assertThat(refusal(set("/missing", 1, 1))).contains("there is no");
    assertThat(refusal(set("/q/file", 1, 1))).contains("is a file");
    assertThat(refusal(set("/q", -3, 1))).contains("0 or more");
    assertThat(refusal(set("/q", 1, 0))).contains("1 or more");
  }

  @Test
  void manyQuotasComeInPages() {
    for (int i = 100; i < 301; i++) {
      mkdir("/home/" + i);
      set("/home/" + i, i, Quota.NONE);
    }

    assertThat(quotas("/", "").more()).isTrue();
    assertThat(quotas("/", "").quotas()).hasSize(200);
    assertThat(quotas("/", "/home/299").quotas()).extracting(Quota::bytes).containsExactly(300L);
  }
}
