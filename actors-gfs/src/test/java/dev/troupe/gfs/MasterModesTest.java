package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.DeletedListing;
import dev.troupe.gfs.GfsMessage.ListDeleted;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Purge;
import dev.troupe.gfs.GfsMessage.Purged;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Snapshot;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsMessage.Undelete;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.protocol.AttributeMessage.SetAttributes;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.gfs.protocol.OperatorMessage.Check;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The master holds its users' requests to owners and modes. */
class MasterModesTest {
  private static final Requester ANN = new Requester("ann", true, -1);
  private static final Requester BOB = new Requester("bob", true, -1);

  private final MasterWorld world = new MasterWorld(1, 3, "troupe.gfs.master.snapshot-step = 8");

  @AfterEach
  void stop() {
    world.close();
  }

  private Answer ask(Requester by, LongFunction<MasterRequest> request) {
    return world.ask(id -> OnBehalf.of(by, request.apply(id)));
  }

  private Answer done(Requester by, LongFunction<MasterRequest> request) {
    Answer answer = ask(by, request);
    assertThat(answer).isNotInstanceOf(Refused.class);
    return answer;
  }

  private void denied(Requester by, LongFunction<MasterRequest> request) {
    assertThat(ask(by, request))
        .isInstanceOfSatisfying(
            Refused.class, no -> assertThat(no.text()).contains("Permission denied"));
  }

  private LongFunction<MasterRequest> put(String path) {
    long draft = world.draft(3).fileId();
    return id -> new Publish(client(), id, draft, path, 0, true);
  }

  private static LongFunction<MasterRequest> mkdir(String path) {
    return id -> new MakeFolder(client(), id, path);
  }

  private static LongFunction<MasterRequest> chmod(String path, int mode) {
    return id -> new SetAttributes(client(), id, path, null, null, mode, -1, -1);
  }

  private static LongFunction<MasterRequest> open(String path) {
    return id -> new Stat(client(), id, path, true, false, false);
  }

  private static LongFunction<MasterRequest> write(String path) {
    return id -> new Stat(client(), id, path, false, false, false, true);
  }

  private static LongFunction<MasterRequest> delete(String path) {
    return id -> new Delete(client(), id, path, true);
  }

  private static LongFunction<MasterRequest> copy(String from, String to) {
    return id -> new Snapshot(client(), id, from, to);
  }

  private FileStatus stat(String path) {
    return ((Status) world.ask(id -> new Stat(client(), id, path))).file();
  }

  @Test
  void aFileKeepsItsModeWhenItIsMovedOrReplacedAndAfterACrash() {
    done(ANN.making(0640), put("/d/f"));
    done(BOB, id -> new Rename(client(), id, "/d/f", "/d/g", false));
    denied(BOB, put("/d/g"));
    done(ANN, put("/d/g"));
    done(Requester.NONE, put("/d/g"));
    world.crashAndRestart("master");
    FileStatus file = stat("/d/g");
    assertThat(file.attributes()).isEqualTo(new FileAttributes("ann", "", 0640, 0));
    denied(BOB, open("/d/g"));
    denied(BOB, id -> new Locate(client(), id, file.fileId(), 0, 1));
    denied(BOB, copy("/d/g", "/mine"));
    denied(BOB, chmod("/d/g", 0666));
    denied(ANN, id -> new SetAttributes(client(), id, "/d/g", "bob", null, null, -1, -1));
    done(ANN, open("/d/g"));
    done(new Requester("root", false, -1), open("/d/g"));
  }

  @Test
  void whatHasNoModeIsOpenUntilItsOwnerOrFirstTakerGivesOne() {
    done(ANN, put("/d/hers"));
    world.published("/d/free", 3);
    done(BOB, write("/d/hers"));
    denied(BOB, chmod("/d/hers", 0600));
    done(BOB, chmod("/d/free", 0600));
    denied(ANN, open("/d/free"));
    done(ANN, chmod("/d", 0755));
    denied(BOB, write("/d/hers"));
    denied(BOB, mkdir("/d/new/deep"));
    done(Requester.NONE, mkdir("/d/given"));
    done(BOB, put("/d/given/f"));
  }

  @Test
  void aFolderGuardsAllBelowIt() {
    done(ANN.making(0700), mkdir("/d/own"));
    world.published("/d/own/in/f", 3);
    done(BOB, put("/stage/own/g"));
    long file = stat("/d/own/in/f").fileId();
    denied(BOB, open("/d/own/missing"));
    denied(BOB, id -> new Locate(client(), id, file, 0, 1));
    denied(BOB, id -> new ListFolder(client(), id, "/d/own", "", 9, true));
    denied(BOB, id -> new Check(client(), id, "/d", "", null));
    denied(BOB, id -> new Rename(client(), id, "/d/own/in", "/mine", false));
    denied(BOB, id -> new GfsMessage.Merge(client(), id, FolderMerge.adding("/stage", "/d", "/r")));
    denied(BOB, delete("/d/own/missing"));
    denied(BOB, delete("/d"));
    denied(BOB, copy("/d", "/mine"));
    done(Requester.NONE, copy("/d/own/in", "/.snapshots/d/own/in/.snapshot/s"));
    denied(BOB, open("/.snapshots/d/own/in/.snapshot/s/f"));
    denied(BOB, copy("/.snapshots/d", "/mine"));
    done(ANN, delete("/d"));
  }

  @Test
  void whatIsDeletedStaysGuardedWhenItsFolderIsGone() {
    done(ANN.making(0700), mkdir("/own"));
    world.published("/own/first", 3);
    world.published("/own/second", 3);
    done(ANN, delete("/own/first"));
    done(ANN, delete("/own"));
    assertThat(
            ((DeletedListing) done(BOB, id -> new ListDeleted(client(), id, "/", "", 0))).files())
        .isEmpty();
    assertThat(((Purged) done(BOB, id -> new Purge(client(), id, "/"))).count()).isZero();
    denied(BOB, id -> new Undelete(client(), id, "/own/second", 0, "/mine"));
    done(BOB, id -> new Undelete(client(), id, "/own/first", 0, "/first"));
    denied(BOB, open("/first"));
    done(ANN, open("/first"));
    done(ANN, id -> new Undelete(client(), id, "/own/second", 0, "/second"));
  }

  @Test
  void inAStickyFolderEachRemovesOnlyHerOwn() {
    done(new Requester("root", false, 01777), mkdir("/tmp"));
    done(ANN, put("/tmp/d/f"));
    done(BOB, put("/tmp/g"));
    denied(BOB, delete("/tmp/d"));
    denied(BOB, delete("/tmp"));
    denied(ANN, id -> new Rename(client(), id, "/tmp/d/f", "/tmp/g", true));
    done(ANN, delete("/tmp/d"));
  }

  @Test
  void aUserGetsNoCopyThatSheCouldNotDelete() {
    done(ANN.making(0755), mkdir("/d/in"));
    done(ANN.making(0600), put("/d/in/f"));
    done(BOB, copy("/d", "/mine"));
    denied(BOB, open("/mine/in/f"));
    done(BOB, delete("/mine"));
    for (int i = 0; i < 9; i++) {
      done(ANN, mkdir("/d/" + i));
    }
    denied(BOB, copy("/d", "/mine"));
    done(ANN, copy("/d", "/hers"));
  }
}
