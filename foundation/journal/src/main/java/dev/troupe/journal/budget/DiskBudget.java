package dev.troupe.journal.budget;

import com.typesafe.config.Config;
import dev.troupe.journal.Disk;
import dev.troupe.journal.DiskSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.dispatch.Dispatchers;
import org.slf4j.LoggerFactory;

/** Keeps the accounts of all systems of one ActorSystem, and measures them in the background. */
public final class DiskBudget implements Extension {
  private static final String SNAPSHOTS = "troupe.raft.snapshot-dir";

  private static final AbstractExtensionId<DiskBudget> ID =
      new AbstractExtensionId<>() {
        @Override
        public DiskBudget createExtension(ExtendedActorSystem system) {
          return new DiskBudget(system);
        }
      };

  /**
   * A file system as last measured.
   *
   * @param folder that of its first account
   */
  public record FileSystem(
      Path folder,
      long totalBytes,
      long freeBytes,
      Optional<Inodes> inodes,
      List<DiskAccount> accounts) {}

  private final ExtendedActorSystem actors;
  private final BudgetSettings settings;
  private final Disk disk;
  private final Path journal;
  private final List<DiskAccount> accounts = new CopyOnWriteArrayList<>();

  private DiskBudget(ExtendedActorSystem actors) {
    this.actors = actors;
    Config config = actors.settings().config();
    settings = BudgetSettings.of(config);
    disk = actors.settings().setup().get(DiskSetup.class).map(DiskSetup::disk).orElse(Disk.real());
    journal = Path.of(config.getString("troupe.journal.dir"));
    if (!journal.toString().isEmpty()) {
      Path snapshots = config.hasPath(SNAPSHOTS) ? Path.of(config.getString(SNAPSHOTS)) : journal;
      open("journal", Priority.JOURNAL, 0, journal, () -> FolderSize.of(journal, snapshots))
          .measure();
    }
  }

  public static DiskBudget of(ClassicActorSystemProvider system) {
    return ID.get(system);
  }

  /** Throws an exception that names the key, if a setting is wrong. */
  public static void check(Config config) {
    var unused = BudgetSettings.of(config);
  }

  /** Opens the account of a state machine in the heap, which has so many bytes. */
  public DiskAccount forLogged(String system, LongSupplier bytes) {
    return open(system, Priority.LOGGED, 0, journal, bytes);
  }

  /** Opens the account of a folder with few files, for a system without its own kept-free. */
  public DiskAccount forData(String system, Path folder) {
    return forData(system, folder, settings.keptFree());
  }

  /** Opens the account of a folder with few files. */
  public DiskAccount forData(String system, Path folder, long keptFree) {
    return forData(system, folder, keptFree, () -> FolderSize.of(folder));
  }

  /** Opens the account of a system that counts its bytes itself. */
  public DiskAccount forData(String system, Path folder, long keptFree, LongSupplier bytes) {
    return open(system, Priority.DATA, keptFree, folder, bytes);
  }

  /** Opens an account whose owner deletes files while its space is negative. */
  public DiskAccount forScratch(String system, Path folder) {
    return forScratch(system, folder, () -> FolderSize.of(folder));
  }

  /** Opens such an account for a system that counts its bytes itself, and may block for that. */
  public DiskAccount forScratch(String system, Path folder, LongSupplier bytes) {
    return open(system, Priority.SCRATCH, 0, folder, bytes);
  }

  private DiskAccount open(
      String system, Priority priority, long keptFree, Path folder, LongSupplier bytes) {
    Usage usage = new Usage(system, priority, Math.min(keptFree, BudgetSettings.UNLIMITED), 0);
    DiskAccount account = new DiskAccount(this, usage, folder, bytes);
    accounts.add(account);
    recountAfter(Duration.ZERO, account);
    return account;
  }

  /** Each account has its own timer, so that a disk that hangs holds up no other. */
  private void recountAfter(Duration pause, DiskAccount account) {
    try {
      var blocking = actors.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId());
      actors.scheduler().scheduleOnce(pause, () -> recount(account), blocking);
    } catch (IllegalStateException terminated) {
      LoggerFactory.getLogger(DiskBudget.class).trace("The ActorSystem has ended", terminated);
    }
  }

  /** Comes again before a writer of 1 GiB a second could use up the space. */
  private void recount(DiskAccount account) {
    long began = System.nanoTime();
    long room = 0;
    try {
      room = account.recount();
      account.tellListeners();
    } finally {
      long millis = room <= 0 ? 500 : Math.max(100, Math.min(room >> 20, 3000));
      // A folder of very many files takes at most a twentieth of a processor.
      long toRest = Math.min((System.nanoTime() - began) / 50_000, 10_000);
      boolean walks = account.usage().priority() != Priority.LOGGED;
      recountAfter(Duration.ofMillis(walks ? Math.max(millis, toRest) : millis), account);
    }
  }

  /** All accounts, in the order of their opening. */
  public List<DiskAccount> accounts() {
    return List.copyOf(accounts);
  }

  /** The file systems that have been measured. */
  public List<FileSystem> fileSystems() {
    Map<Object, FileSystem> byDevice = new LinkedHashMap<>();
    for (DiskAccount account : accounts) {
      Space space = account.space();
      if (space != null) {
        byDevice
            .computeIfAbsent(
                space.device(),
                first ->
                    new FileSystem(
                        account.folder(),
                        space.total(),
                        space.free(),
                        space.inodes(),
                        new ArrayList<>()))
            .accounts()
            .add(account);
      }
    }
    return List.copyOf(byDevice.values());
  }

  BudgetSettings settings() {
    return settings;
  }

  Disk disk() {
    return disk;
  }

  long usedBy(String system) {
    return accounts.stream()
        .filter(account -> account.system().equals(system))
        .mapToLong(DiskAccount::usedBytes)
        .sum();
  }

  BudgetRules rules(Object device) {
    return new BudgetRules(
        settings,
        accounts.stream()
            .filter(account -> account.space() != null && account.space().device().equals(device))
            .map(DiskAccount::usage)
            .toList());
  }
}
