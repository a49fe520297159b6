package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Each workstation uploads two files again and again, and never syncs. It resumes at the size that
 * it finds, begins anew by truncation or deletion, or renames a draft over the file. Under each new
 * lease, so after each crash, it first reads what is there: every byte must be its file's own.
 */
final class Uploaders {
  private static final String RULE = "a file's size never runs ahead of its bytes";
  private static final List<String> NAMES = List.of("a", "b");
  private static final int LONG_CHUNK = 70_000;
  private static final int SHORT_CHUNK = 3000;

  private final FrangipaniWorld world;
  private final Map<String, Long> judgedLeases = new HashMap<>();
  private final Map<String, Integer> busyInIncarnation = new HashMap<>();

  Uploaders(FrangipaniWorld world) {
    this.world = world;
    for (String workstation : FrangipaniWorld.WORKSTATIONS) {
      world.await(
          workstation, fs -> fs.mkdir("/" + workstation, 0700).thenCompose(made -> fs.sync()));
    }
  }

  void step() {
    String workstation = any(FrangipaniWorld.WORKSTATIONS);
    Integer incarnation = world.sim.node(workstation).lives();
    if (world.sim.node(workstation).isUp()
        && !incarnation.equals(busyInIncarnation.put(workstation, incarnation))) {
      world
          .on(
              workstation,
              fs ->
                  fs.status()
                      .thenCompose(status -> judgeIfNew(fs, workstation, status.lease()))
                      .thenCompose(judged -> upload(fs, "/" + workstation + "/" + any(NAMES))))
          .whenComplete((done, failure) -> busyInIncarnation.remove(workstation, incarnation));
    }
  }

  /** After the faults. */
  void finish() {
    FrangipaniWorld.WORKSTATIONS.forEach(owner -> world.await("w1", fs -> judge(fs, owner)));
  }

  private CompletionStage<?> upload(FrangipaniClient fs, String path) {
    String draft = path + ".draft";
    Set<OpenFlag> resumes = EnumSet.of(OpenFlag.CREATE, OpenFlag.WRITE);
    Set<OpenFlag> restarts = EnumSet.of(OpenFlag.CREATE, OpenFlag.WRITE, OpenFlag.TRUNCATE);
    return switch (world.sim.random().nextInt(6)) {
      case 0 -> addChunk(fs, path, restarts, path);
      case 1 -> fs.delete(path).thenCompose(gone -> addChunk(fs, path, resumes, path));
      case 2 ->
          addChunk(fs, draft, restarts, path).thenCompose(done -> fs.rename(draft, path, true));
      default -> addChunk(fs, path, resumes, path);
    };
  }

  private CompletionStage<Long> addChunk(
      FrangipaniClient fs, String path, Set<OpenFlag> flags, String source) {
    int count = world.sim.random().nextInt(8) == 0 ? LONG_CHUNK : SHORT_CHUNK;
    return with(
        fs,
        path,
        flags,
        file ->
            fs.stat(file)
                .thenCompose(
                    status -> fs.write(file, status.size(), bytes(source, status.size(), count))));
  }

  private CompletionStage<Void> judgeIfNew(FrangipaniClient fs, String workstation, long lease) {
    return lease != 0 && judgedLeases.getOrDefault(workstation, 0L) == lease
        ? CompletableFuture.completedFuture(null)
        : judge(fs, workstation).thenRun(() -> judgedLeases.put(workstation, lease));
  }

  private CompletionStage<Void> judge(FrangipaniClient fs, String owner) {
    CompletionStage<Void> all = CompletableFuture.completedFuture(null);
    for (String name : NAMES) {
      all = all.thenCompose(before -> judgeFile(fs, "/" + owner + "/" + name));
    }
    return all;
  }

  private CompletionStage<Void> judgeFile(FrangipaniClient fs, String path) {
    ByteBuffer found = ByteBuffer.allocate(FrangipaniClient.MOST_BYTES);
    return with(fs, path, Set.of(OpenFlag.READ), file -> fs.read(file, 0, found))
        .thenRun(
            () -> {
              int wrong = found.flip().mismatch(bytes(path, 0, found.limit()));
              world.watch.require(
                  wrong < 0,
                  RULE,
                  "%s has %s bytes, and a wrong one at %s".formatted(path, found.limit(), wrong));
              world.watch.count("uploads judged");
            })
        .exceptionallyCompose(
            failure ->
                Workload.reasonOf(failure) == Reason.NOT_FOUND
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(failure));
  }

  private static <T> CompletionStage<T> with(
      FrangipaniClient fs,
      String path,
      Set<OpenFlag> flags,
      Function<OpenFile, CompletionStage<T>> work) {
    return fs.open(path, flags, 0600)
        .thenCompose(file -> work.apply(file).whenComplete((done, failure) -> fs.close(file)));
  }

  /** None is 0, and the two files of a workstation differ in each. */
  private static ByteBuffer bytes(String source, long from, int count) {
    byte[] bytes = new byte[count];
    for (int i = 0; i < count; i++) {
      bytes[i] = (byte) (1 + Math.floorMod(source.hashCode() + from + i, 251));
    }
    return ByteBuffer.wrap(bytes);
  }

  private String any(List<String> choices) {
    return choices.get(world.sim.random().nextInt(choices.size()));
  }
}
