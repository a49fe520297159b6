package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random changes of one simulated disk, of which some fail and some are cut short by kill -9 or a
 * loss of power. Each start must find each replica as it was last confirmed, or as a change since
 * then would have left it.
 */
class PowerFailureTest {
  /** The mistakes of {@code mutants.txt} need up to 83 of them. */
  private static final int SEEDS = Integer.getInteger("power.seeds", 120);

  private static final long FIRST_SEED = Long.getLong("power.seed", 1);
  private static final int STEPS = 200;
  private static final int SMALL = 100;

  /** A replica; version 0 for none. */
  private record State(long version, String bytes) {
    static final State NONE = new State(0, "");

    static State of(long version, byte[] bytes) {
      return new State(version, Base64.getEncoder().encodeToString(bytes));
    }

    static State of(StoredReplica replica) throws IOException {
      return replica == null ? NONE : of(replica.version(), bytesOf(replica));
    }
  }

  /** What a start may find of one chunk. */
  private static final class Chunk {
    final List<State> possible = new ArrayList<>(List.of(State.NONE));
    StoredReplica replica;
    boolean mayBeTorn;

    /** As after half a deletion or adoption; only another one helps then. */
    boolean mayBeDamaged;
  }

  private interface Change {
    StoredReplica run() throws IOException;
  }

  private final Map<Long, Chunk> chunks = new TreeMap<>();
  private Random random;
  private SimFiles disk;
  private InterruptedFiles files;
  private JournalLimits limits;
  private ChunkStore store;
  private long versions;
  private long nanos;

  private static byte[] bytesOf(StoredReplica replica) throws IOException {
    return replica.read(0, Integer.MAX_VALUE / 2).bytes();
  }

  private static List<Piece> piece(byte[] bytes) {
    return List.of(Piece.of(bytes, Checksums.ofBlocks(bytes, bytes.length)));
  }

  private void begin(long seed, long journalBytes) throws IOException {
    random = new Random(seed);
    disk = SimFiles.standalone(seed);
    disk.leavesHoles(true);
    limits = new JournalLimits(journalBytes, SMALL, Duration.ofNanos(3));
    chunks.clear();
    for (long handle = 1; handle <= 3; handle++) {
      chunks.put(handle, new Chunk());
    }
    files = new InterruptedFiles(new SimulatedFolder(disk, Long.MAX_VALUE));
    start();
  }

  @Test
  @Tag("slow")
  void nothingThatWasConfirmedIsLost() throws IOException {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      begin(seed, List.of(0, 600, 3_000, 1 << 20).get((int) seed % 4));
      try {
        for (int i = 0; i < STEPS; i++) {
          step();
        }
      } catch (AssertionError | IOException failed) {
        throw new AssertionError("seed " + seed + ": " + failed.getMessage(), failed);
      }
    }
  }

  private void step() throws IOException {
    arm();
    try {
      changeOne(1 + random.nextLong(chunks.size()));
    } catch (InterruptedFiles.Killed killed) {
      restart();
    } catch (IOException failed) {
      assertThat(files.struck || failed instanceof DamagedException).as("%s", failed).isTrue();
    }
    if (random.nextInt(10) == 0) {
      restart();
    }
  }

  private void arm() {
    files.pointsLeft = random.nextInt(4) == 0 ? random.nextInt(1 + random.nextInt(30)) : -1;
    files.kills = random.nextBoolean();
    files.struck = false;
  }

  private void restart() throws IOException {
    while (true) {
      if (random.nextBoolean()) {
        losePower();
      }
      arm();
      try {
        start();
        return;
      } catch (InterruptedFiles.Killed | IOException again) {
        assertThat(files.struck).as("%s", again).isTrue();
      }
    }
  }

  /** A hole in a write that had failed, and that a later segment follows, looks like damage. */
  private void losePower() throws IOException {
    // The removal of a mark is not synced.
    chunks.forEach(
        (handle, chunk) ->
            chunk.mayBeTorn |= disk.durable(FileNames.of(handle) + FileNames.TORN) != null);
    List<String> segments =
        disk.list().stream().filter(it -> it.endsWith(FileNames.SEGMENT)).toList();
    for (String earlier : segments.subList(0, Math.max(0, segments.size() - 1))) {
      if (!Arrays.equals(disk.durable(earlier), disk.read(earlier))) {
        chunks.values().forEach(chunk -> chunk.mayBeTorn = true);
      }
    }
    disk.losePower();
  }

  private void start() throws IOException {
    store = new ChunkStore(files, true, limits);
    List<StoredReplica> found = store.open();
    files.pointsLeft = -1;
    chunks.values().forEach(chunk -> chunk.replica = null);
    for (StoredReplica replica : found) {
      chunks.get(replica.handle()).replica = store.readAgain(replica);
    }
    for (Chunk chunk : chunks.values()) {
      if (!chunk.mayBeDamaged) {
        assertThat(chunk.replica == null ? null : chunk.replica.damage()).isNull();
        assertThat(State.of(chunk.replica)).isIn(chunk.possible);
        assertThat(chunk.replica != null && chunk.replica.isTorn() && !chunk.mayBeTorn).isFalse();
      }
    }
  }

  private void changeOne(long handle) throws IOException {
    Chunk chunk = chunks.get(handle);
    int kind = random.nextInt(16);
    if (kind < 3) {
      store.checkpoint(++nanos);
    } else if (kind == 3) {
      replace(handle, chunk);
    } else if (chunk.replica == null) {
      chunk.mayBeTorn = false;
      long version = ++versions;
      change(handle, State.of(version, new byte[0]), () -> store.create(handle, version));
    } else if (kind == 4 || chunk.mayBeDamaged) {
      delete(handle, chunk);
    } else if (kind == 5) {
      takeVersion(handle, chunk.replica);
    } else {
      resize(handle, chunk, kind == 6);
    }
  }

  private void takeVersion(long handle, StoredReplica replica) throws IOException {
    long version = ++versions;
    change(
        handle,
        State.of(version, bytesOf(replica)),
        () -> {
          replica.takeVersion(version);
          return replica;
        });
  }

  private void resize(long handle, Chunk chunk, boolean cut) throws IOException {
    StoredReplica replica = chunk.replica;
    byte[] before = bytesOf(replica);
    byte[] more = randomBytes();
    int kept = random.nextBoolean() ? before.length : random.nextInt(before.length + 1);
    byte[] after = Arrays.copyOf(before, cut ? kept : before.length + more.length);
    if (!cut) {
      System.arraycopy(more, 0, after, before.length, more.length);
    }
    chunk.mayBeTorn = true;
    change(
        handle,
        State.of(replica.version(), after),
        () -> {
          if (cut) {
            replica.cut(kept);
          } else {
            replica.append(piece(more));
          }
          return replica;
        });
    chunk.mayBeTorn = false;
  }

  private byte[] randomBytes() {
    byte[] bytes = new byte[1 + random.nextInt(SMALL * 3 / 2)];
    random.nextBytes(bytes);
    return bytes;
  }

  private void replace(long handle, Chunk chunk) throws IOException {
    byte[] bytes = randomBytes();
    long version = ++versions;
    StoredReplica copy = store.beginCopy(handle);
    copy.append(piece(bytes));
    chunk.mayBeDamaged = true;
    change(
        handle,
        State.of(version, bytes),
        () ->
            chunk.replica == null ? store.adoptAsFirst(copy, version) : store.adopt(copy, version));
    chunk.mayBeTorn = false;
  }

  private void delete(long handle, Chunk chunk) throws IOException {
    chunk.mayBeDamaged = true;
    store.delete(chunk.replica);
    chunk.replica = null;
    if (!files.struck) { // Else the journal may bring it back.
      confirmed(handle, State.NONE);
    }
  }

  private void change(long handle, State next, Change change) throws IOException {
    Chunk chunk = chunks.get(handle);
    chunk.possible.add(next);
    chunk.replica = change.run();
    confirmed(handle, next);
  }

  private void confirmed(long handle, State state) {
    Chunk chunk = chunks.get(handle);
    chunk.mayBeDamaged = false;
    chunk.possible.clear();
    chunk.possible.add(state);
    assertDurable(handle, state);
  }

  /** A crash keeps a drawn part of what is not synced; here it keeps nothing. */
  private void assertDurable(long handle, State state) {
    FoundReplica found = FoundReplica.of(disk, handle);
    assertThat(found == null ? State.NONE : State.of(found.version(), found.bytes()))
        .isEqualTo(state);
  }

  /** A real folder, unlike the simulated one, may keep a deletion and lose an earlier name. */
  @Test
  void aCheckpointThatIsCutShortHasSyncedAllBeforeItDeletes() throws IOException {
    for (int point = 0; point == 0 || files.struck; point++) {
      State state = State.of(youngReplica(point));
      files.pointsLeft = point;
      try {
        checkpoint();
      } catch (IOException failed) {
        assertThat(files.struck).isTrue();
      }
      assertDurable(1, state);
    }
  }

  @Test
  void whatIsConfirmedAfterACheckpointStays() throws IOException {
    for (long seed = 1; seed <= 20; seed++) {
      StoredReplica replica = youngReplica(seed);
      checkpoint();
      replica.cut(1);
      confirmed(1, State.of(replica));
      disk.losePower();
      start();

      ScrubCursor cursor = new ScrubCursor(1, 2, seed);
      cursor.write(store);
      disk.losePower();
      assertThat(ScrubCursor.read(store)).contains(cursor);
    }
  }

  private StoredReplica youngReplica(long seed) throws IOException {
    begin(seed, 1 << 20);
    // The first entry of a segment syncs the folder, with the names of its replica.
    change(2, State.of(1, new byte[0]), () -> store.create(2, 1));
    StoredReplica replica = store.create(1, 1);
    replica.append(piece(new byte[] {1, 2, 3}));
    return replica;
  }

  private void checkpoint() throws IOException {
    for (int i = 0; i < 3; i++) {
      nanos += 10;
      store.checkpoint(nanos);
    }
    assertThat(store.journalBytes()).isZero();
  }

  @Test
  void aLogThatIsWrittenAnewLosesNothing() throws IOException {
    for (long journalBytes : List.of(0L, 20_000L)) {
      begin(1, journalBytes);
      StoredReplica replica = store.create(1, 1);
      growLog(replica);
      int longest = 0;
      while (disk.length(FileNames.log(1)) >= longest) {
        longest = disk.length(FileNames.log(1));
        replica.append(piece(new byte[] {1}));
      }
      assertDurable(1, State.of(replica));
      replica.append(piece(new byte[] {2}));
      chunks.get(1L).replica = replica;
      confirmed(1, State.of(replica));
      disk.losePower();
      start();
    }
  }

  /** Almost to the length from which it is written anew, without the cost of so many appends. */
  private void growLog(StoredReplica replica) throws IOException {
    replica.takeVersion(2);
    int records = (256 << 10) / ReplicaLog.RECORD - 20;
    ReplicaLog log = ReplicaLog.after(replica.files.check, records);
    for (int i = 0; i < records; i++) {
      log.version(2);
    }
    disk.append(FileNames.log(1), log.bytes());
    disk.sync(FileNames.log(1));
    replica.files.logLength += log.bytes().length;
    replica.files.check = log.check();
  }
}
