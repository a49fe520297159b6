package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The master on the real journal: what is answered is on disk, and is read back. */
@Tag("slow")
class MasterJournalTest {

  private static final Address CLIENT = new Address("here", "", 0, "client");
  private static final int FOLDERS = 1_500;

  /** A network with nobody but a client, which keeps its answers. */
  private static final class Here implements Network {
    final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      return new Address("here", "", 0, actor);
    }

    @Override
    public void unregister(String actor) {}

    @Override
    public void send(Address to, KryoMessage message) {
      answers.addAll(MasterWorld.unbundle(message));
    }

    Answer ask(ActorSystem<MasterCommand> master, MasterRequest request)
        throws InterruptedException {
      master.tell(new MasterCommand.Heard(request));
      return next();
    }

    Answer next() throws InterruptedException {
      Answer answer = answers.poll(60, TimeUnit.SECONDS);
      assertThat(answer).isNotNull();
      return answer;
    }
  }

  private static ActorSystem<MasterCommand> start(Path folder, Here network) {
    Config config =
        ConfigFactory.parseMap(
                Map.of(
                    "pekko.persistence.journal.plugin",
                    "troupe.journal",
                    "pekko.persistence.snapshot-store.plugin",
                    "troupe.snapshot-store",
                    "troupe.journal.dir",
                    folder.toString(),
                    "troupe.gfs.master.snapshot-events",
                    7))
            .withFallback(ConfigFactory.load());
    return ActorSystem.create(
        Master.create(GfsSettings.of(config), network, NodeClock.system(), new Random(1)),
        "master",
        config);
  }

  private static void stop(ActorSystem<?> system) throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  @Test
  void aNamespaceOutlivesItsProcess(@TempDir Path folder) throws Exception {
    Here network = new Here();
    ActorSystem<MasterCommand> system = start(folder, network);
    for (int i = 0; i < FOLDERS; i++) {
      system.tell(new MasterCommand.Heard(new MakeFolder(CLIENT, i, "/many/folder " + i)));
    }
    for (int i = 0; i < FOLDERS; i++) {
      assertThat(network.next()).isInstanceOf(Done.class);
    }
    Delete delete = new Delete(CLIENT, FOLDERS, "/many/folder 7", false);
    assertThat(network.ask(system, delete)).isInstanceOf(Done.class);
    List<FileStatus> before = list(system, network);
    stop(system);

    system = start(folder, network);
    assertThat(list(system, network)).isEqualTo(before).hasSize(1_000);
    assertThat(network.ask(system, delete)).isInstanceOf(Done.class);
    stop(system);
  }

  private static List<FileStatus> list(ActorSystem<MasterCommand> system, Here network)
      throws InterruptedException {
    Answer answer = network.ask(system, new ListFolder(CLIENT, -1, "/many", "", 10_000, true));
    return PackedListing.of(answer).files();
  }
}
