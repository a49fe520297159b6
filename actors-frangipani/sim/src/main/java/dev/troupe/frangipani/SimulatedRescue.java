package dev.troupe.frangipani;

import dev.troupe.frangipani.rescue.LostChange;
import dev.troupe.frangipani.rescue.Rescue;
import java.util.ArrayList;
import java.util.List;

/** Counts the reclaims of all workstations, and keeps what they could not. */
final class SimulatedRescue implements Rescue {
  final List<LostChange> saved = new ArrayList<>();

  private final FrangipaniWorld world;

  SimulatedRescue(FrangipaniWorld world) {
    this.world = world;
  }

  @Override
  public void onReclaimed(int kept, List<LostChange> lost) {
    world.watch.count("reclaims");
    if (kept > 0) {
      world.watch.count("reclaims that keep changes");
    }
    if (!lost.isEmpty()) {
      world.watch.count("reclaims that lose changes");
    }
    onLost(lost);
  }

  @Override
  public void onLost(List<LostChange> lost) {
    saved.addAll(lost);
  }

  @Override
  public void onStop(List<LostChange> unwritten) {
    saved.addAll(unwritten);
  }
}
