package dev.troupe.gfs.master.packs;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.PackEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.metadata.table.TableSweep;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.PackMessage;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Opens packs, closes those whose writer is silent, and drops those without files. No writer closes
 * its pack, because other clients may still publish what it wrote.
 */
public final class Packs {

  /** Packs that a tick looks at. */
  private static final int PART = 500;

  private final GfsSettings settings;

  private final TableSweep sweep = new TableSweep(PART);

  /** By the id of an open pack, as far as this incarnation of the master knows. */
  private final TreeMap<Long, Long> heardNanos = new TreeMap<>();

  public Packs(GfsSettings settings) {
    this.settings = settings;
  }

  /** Empty unless the client asks for them, and writers get packs. */
  public Optional<GfsMessage.Answer> terms(Metadata state, GfsMessage.Stat ask) {
    return ask.wantsPacking() && takesFiles()
        ? Optional.of(PackRules.terms(settings, ask.id()))
        : Optional.empty();
  }

  private boolean takesFiles() {
    return settings.packs().maxFileSize() > 0;
  }

  private static boolean hasPacks(Metadata state) {
    return state.names().packs().size() > 0;
  }

  /**
   * Decides on a request, and changes nothing yet.
   *
   * @param isFull whether no chunkserver has so many bytes free
   */
  public Decision decide(Turn turn, PackMessage.PackRequest request, LongPredicate isFull) {
    Metadata state = turn.state();
    if (request instanceof PackMessage.PublishPacked ask) {
      return PackRules.publish(settings, state, ask, turn.millis());
    } else if (request instanceof PackMessage.Unpack ask) {
      return PackRules.unpack(state, ask);
    } else if (request instanceof PackMessage.MovePacked ask) {
      return PackRules.move(state, ask);
    }
    PackMessage.OpenPack ask = (PackMessage.OpenPack) request;
    // Writers leave the last space to compaction, so that it seldom has to overdraw a disk.
    boolean allowed =
        ask.replication() == 0
            ? takesFiles()
                && !isFull.test(Math.min(settings.chunkSize(), 4L * settings.packs().size()))
            : hasPacks(state);
    return allowed
        ? PackRules.open(settings, ask, state.nextFileId(), turn.millis())
        : Decision.refused(ask.id(), Refusal.FAILED, "the master opens no pack now");
  }

  /** Whether it has told the client to unpack a file first. That is not logged: it asks again. */
  public static boolean holdsBack(Turn turn, GfsMessage.MasterRequest request, Decision decision) {
    if (!(decision.answer() instanceof PackMessage.StillPacked packed)) {
      return false;
    }
    // Two clients with one name would write the same draft under the same numbers.
    boolean shared = request.replyTo().actor().startsWith(SharedName.PREFIX);
    String text = "the file is packed, and a client with a shared name cannot unpack it";
    turn.send(
        request.replyTo(),
        shared ? new GfsMessage.Refused(request.id(), Refusal.BAD_REQUEST, text) : packed);
    return true;
  }

  /** Notes that somebody works on this pack; false if there is no such open one. */
  public boolean renew(Turn turn, long packId) {
    boolean open = PackRules.isOpen(turn.state(), packId);
    if (open) {
      heardNanos.put(packId, turn.nanos());
    }
    return open;
  }

  public void tick(Turn turn) {
    for (PackEntry pack : sweep.next(turn.state().names().packs())) {
      if (pack.open()) {
        long heard = heardNanos.computeIfAbsent(pack.id(), id -> turn.nanos());
        if (turn.nanos() - heard > settings.packs().closeAfter().toNanos()) {
          turn.record(new GfsEvent.PackClosed(pack.id()));
        }
      } else {
        heardNanos.remove(pack.id());
        if (PackRules.isGarbage(turn.state(), pack)) {
          turn.record(new GfsEvent.PackDropped(pack.id()));
        }
      }
    }
  }
}
