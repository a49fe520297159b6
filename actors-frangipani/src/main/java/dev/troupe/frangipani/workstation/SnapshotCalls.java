package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.DeleteSnapshot;
import dev.troupe.frangipani.petal.PetalMessage.TakeSnapshot;
import dev.troupe.frangipani.petal.Snapshot;
import dev.troupe.frangipani.petal.Snapshots;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks Petal's manager to take or delete a snapshot, at each tick, until the map shows the result.
 */
public final class SnapshotCalls {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private SnapshotCalls() {}

  public static void take(Mount mount, Call<Snapshot> call, long nonce) {
    Snapshots known = mount.petal.map().snapshots();
    Optional<Snapshot> found = known.named(call.subject());
    if (!NAME.matcher(call.subject()).matches()) {
      call.fail(
          Reason.INVALID.at(
              call.subject(),
              "a snapshot's name has 1 to 64 of A-Z a-z 0-9 . _ -, and begins with a letter or digit"));
    } else if (found.isPresent() && found.get().nonce() == nonce) {
      mount.petal.usage(allKnowIt -> call.succeed(found.get()));
    } else if (found.isPresent() || known.taken().size() >= Snapshot.MOST) {
      call.fail(found.isPresent() ? Reason.EXISTS : Reason.TOO_MANY_SNAPSHOTS);
    } else {
      Snapshot wanted =
          new Snapshot(call.subject(), known.generation(), mount.world.clock().wallMillis(), nonce);
      ask(mount, call, new TakeSnapshot(wanted), () -> take(mount, call, nonce));
    }
  }

  public static void delete(Mount mount, Call<Void> call) {
    mount
        .petal
        .map()
        .snapshots()
        .named(call.subject())
        .ifPresentOrElse(
            snapshot -> delete(mount, call, snapshot), () -> call.fail(Reason.NO_SNAPSHOT));
  }

  private static void delete(Mount mount, Call<Void> call, Snapshot snapshot) {
    if (mount.petal.map().snapshots().taken().contains(snapshot)) {
      ask(mount, call, new DeleteSnapshot(snapshot), () -> delete(mount, call, snapshot));
    } else {
      mount.petal.usage(allKnowIt -> call.succeed(null));
    }
  }

  private static void ask(Mount mount, Call<?> call, PetalMessage message, Runnable again) {
    if (!call.isOver()) {
      long tick = mount.ticks();
      long epoch = mount.petal.map().epoch();
      mount.petal.broadcast(PetalMessage.MANAGER, message);
      mount.petal.askForMap();
      mount.when(() -> mount.ticks() > tick || mount.petal.map().epoch() > epoch, again);
    }
  }
}
