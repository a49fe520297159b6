package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Refused;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Keeps the metadata within the master's heap: all of them are there (§2.6.1). */
final class MasterRoom {

  private final int most;

  /**
   * @param most files and folders, and as many chunks
   */
  MasterRoom(int most) {
    this.most = most;
  }

  /** Why these events cannot happen; empty if they can. */
  Optional<Refused> refusal(MasterState state, long id, List<GfsEvent> events) {
    Namespace names = state.names();
    boolean full = names.files().size() + names.folders() >= most;
    return full && events.stream().anyMatch(event -> makesMore(names, event))
        ? Optional.of(refused(id, "files and folders"))
        : Optional.empty();
  }

  private static boolean makesMore(Namespace names, GfsEvent event) {
    return event instanceof GfsEvent.DraftOpened
        || event instanceof GfsEvent.RecordsCreated
        || event instanceof GfsEvent.FolderMade
        // The draft is counted already, but not the folders above its path.
        || (event instanceof GfsEvent.Published published
            && names.entry(NamespacePath.of(published.path()).parent()) == null);
  }

  /** Why there cannot be one more chunk; empty if there can. */
  Optional<Refused> refusalOfChunk(MasterState state, long id) {
    return state.chunks().size() >= most ? Optional.of(refused(id, "chunks")) : Optional.empty();
  }

  private Refused refused(long id, String what) {
    return new Refused(
        id,
        Refusal.NO_ROOM,
        String.format(
            Locale.ROOT,
            "the master has %,d %s, as many as troupe.gfs.master.files allows",
            most,
            what));
  }
}
