package dev.troupe.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/** An ActorSystem on a small journal. */
public final class TestNode implements AutoCloseable {
  private static final String SMALL =
      "pekko.loglevel = OFF, troupe.journal { segment-bytes = 256 KiB, group-bytes = 128 KiB }\n";

  public final ActorSystem system;

  public TestNode(Path dir) {
    this(dir, Disk.real(), "");
  }

  /** Throws what the journal says if it refuses the folder. */
  public TestNode(Path dir, Disk disk, String settings) {
    Config config = config(dir, settings);
    system =
        ActorSystem.create(
            "node", ActorSystemSetup.create(BootstrapSetup.create(config), new DiskSetup(disk)));
    try {
      TroupeJournal.get(system);
    } catch (JournalException refused) {
      close();
      throw refused;
    }
  }

  static Config config(Path dir, String settings) {
    return ConfigFactory.parseString(SMALL + settings).withFallback(TestStores.config(dir));
  }

  public Diary diary(String id) {
    return new Diary(system, id);
  }

  public void crash() {
    TroupeJournal.get(system).abandon();
  }

  @Override
  public void close() {
    system.terminate();
    TestStores.await(system.getWhenTerminated().toCompletableFuture());
  }
}
