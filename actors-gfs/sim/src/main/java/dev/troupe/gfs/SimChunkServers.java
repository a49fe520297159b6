package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.FoundReplica;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * How the chunkservers of a {@link GfsWorld} differ, and what they say of themselves. The fourth
 * and the fifth have two disks, and the fifth's journals are so small that they are often full.
 */
final class SimChunkServers {
  static final List<String> WITH_TWO_DISKS = List.of("s4", "s5");

  /** All replicas are checked every few seconds. */
  static final String SCRUBBING = "scrub { bytes-per-second = 16 MiB, interval = 3 s }";

  private static final String SETTINGS =
      """
      disk-timeout = 900 ms
      journal { size = 256 KiB, small-append = 1 KiB, checkpoint-after = 600 ms }
      scrub.bytes-per-second = 0
      """;

  private final GfsWorld world;
  private final Map<String, List<SimulatedDisk>> disks = new TreeMap<>();
  private final Map<String, ChunkServerStatus> statuses = new TreeMap<>();
  private final Map<String, String> moreOfOne = new TreeMap<>();
  private String more = "";
  private long scrubbedOut;

  SimChunkServers(GfsWorld world) {
    this.world = world;
  }

  /** Settings below {@code troupe.gfs.chunkserver} for all that start from now on. */
  void configure(String settings) {
    more = settings;
  }

  /** Adds such settings for one chunkserver. */
  void configure(String server, String settings) {
    moreOfOne.put(server, settings + "\n");
  }

  Config config(String server, Config node) {
    String own = server.equals("s5") ? "journal.size = 2 KiB\n" : "";
    return ConfigFactory.parseString(SETTINGS + own + moreOfOne.getOrDefault(server, "") + more)
        .atPath("troupe.gfs.chunkserver")
        .withFallback(node);
  }

  List<SimulatedDisk> disks(String server) {
    return disks.computeIfAbsent(
        server,
        name ->
            FoundReplica.DISKS.subList(0, WITH_TWO_DISKS.contains(name) ? 2 : 1).stream()
                .map(prefix -> new SimulatedDisk(world.folder(name), prefix))
                .toList());
  }

  Map<String, ChunkFiles> folders(String server) {
    Map<String, ChunkFiles> folders = new LinkedHashMap<>();
    disks(server).forEach(disk -> folders.put(disk.name(), disk));
    return folders;
  }

  /** For a chunkserver that starts. */
  Consumer<ChunkServerStatus> watcher(String server) {
    statuses.put(server, ChunkServerStatus.STARTING);
    return now ->
        scrubbedOut += now.scrubbing().damaged() - statuses.put(server, now).scrubbing().damaged();
  }

  /** The last one of its last incarnation. */
  ChunkServerStatus status(String server) {
    return statuses.getOrDefault(server, ChunkServerStatus.STARTING);
  }

  /** Leaves the first three so few inodes that they run out within this time, and only then. */
  void limitInodesFor(Duration time) {
    List<SimulatedDisk> small =
        world.servers().stream().limit(3).map(it -> disks(it).get(0)).toList();
    small.forEach(disk -> disk.inodes = 20L * (1 + small.indexOf(disk)));
    world.sim.schedule(time, () -> small.forEach(disk -> disk.inodes = Long.MAX_VALUE));
  }

  /** How many replicas scrubbing has found damaged. */
  long scrubbedOut() {
    return scrubbedOut;
  }

  /** Waits until no replay could mend or undo what a test does to the replicas' files. */
  void awaitCheckpoints() {
    world.sim.runUntil(
        "all journals are empty",
        () ->
            world.servers().stream()
                .flatMap(server -> world.sim.node(server).files().list().stream())
                .noneMatch(file -> file.endsWith(".journal")),
        Duration.ofSeconds(5));
  }
}
