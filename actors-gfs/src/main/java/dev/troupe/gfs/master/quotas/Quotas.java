package dev.troupe.gfs.master.quotas;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.QuotaEvents;
import dev.troupe.gfs.master.metadata.QuotaTable;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Applies the {@link QuotaRules} to the master's requests. A draft is in no folder, so this class
 * also counts the full chunks of the drafts for each quota, and stops a writer that could never
 * publish. A new master learns those counts with each writer's next chunk.
 */
public final class Quotas {

  private record Draft(Collection<String> quotas, long bytes, long heardNanos) {}

  private final QuotaRules rules;
  private final long silenceNanos;

  /** By id. */
  private final Map<Long, Draft> drafts = new TreeMap<>();

  /** The sum of the drafts, by a quota's path. */
  private final Map<String, Long> underWay = new TreeMap<>();

  public Quotas(GfsSettings settings) {
    this.rules = new QuotaRules(settings);
    this.silenceNanos = settings.lease().toNanos() / 2;
  }

  public QuotaRules rules() {
    return rules;
  }

  /** The decision, or its refusal. A refused draft goes at once, or a loop would fill the disks. */
  public Decision judge(Turn turn, Decision decision) {
    long id = decision.answer().id();
    return rules
        .refusal(turn.state(), id, decision.events(), turn.millis())
        .map(refused -> new Decision(dropped(turn.state(), decision.events()), refused))
        .orElse(decision);
  }

  private static List<GfsEvent> dropped(Metadata state, List<GfsEvent> events) {
    long draftId =
        events.get(0) instanceof GfsEvent.Published published
            ? published.fileId()
            : events.get(0) instanceof GfsEvent.Appended appended ? appended.draftId() : 0;
    return isDraft(state, draftId) ? List.of(new GfsEvent.DraftDropped(draftId)) : List.of();
  }

  /** Why a file gets no further chunk; empty if it does. */
  public Optional<Refused> refusalOfChunk(Turn turn, AskLease ask, FileEntry file) {
    QuotaTable table = turn.state().names().quotas();
    if (table.isEmpty() || ask.chunk() == 0) {
      return Optional.empty();
    } else if (file.kind() == FileKind.RECORDS) {
      GfsEvent added = new GfsEvent.ChunkAdded(file.id(), turn.state().nextHandle());
      return rules.refusal(turn.state(), ask.id(), List.of(added), turn.millis());
    }
    Optional<String> target = target(table, ask, file);
    if (target.isEmpty()) {
      return Optional.empty();
    }
    long written = (ask.chunk() * file.chunkSize() + 1) * file.replication();
    long more = Math.max(0, written - rules.bytes(table.totalsAt(target.get())));
    Draft draft = new Draft(table.holdingFor(target.get()), more, turn.nanos());
    forget(file.id());
    if (excess(table, draft).isPresent()) {
      makeSpace(turn, Set.copyOf(draft.quotas()));
    }
    Optional<String> excess = excess(table, draft);
    if (excess.isEmpty() && !draft.quotas().isEmpty()) {
      drafts.put(file.id(), draft);
      count(draft, 1);
    }
    return excess.map(text -> new Refused(ask.id(), Refusal.NO_ROOM, text));
  }

  /** The path whose file a draft will replace or continue. */
  private static Optional<String> target(QuotaTable table, AskLease ask, FileEntry draft) {
    return draft.origin() != 0
        ? QuotaEvents.pathOf(table.names().file(draft.origin()))
        : Optional.ofNullable(ask.target())
            .map(NamespacePathRules::normal)
            .filter(path -> NamespacePathRules.problem(path).isEmpty());
  }

  private Optional<String> excess(QuotaTable table, Draft draft) {
    Totals more = new Totals(0, 0, 0, 0, draft.bytes());
    return draft.quotas().stream()
        .flatMap(
            path ->
                rules
                    .excess(table, table.quota(path), underWay.getOrDefault(path, 0L), more)
                    .stream())
        .findFirst();
  }

  /** The draft of a writer that was killed must not hold up the second try. */
  private void makeSpace(Turn turn, Set<String> quotas) {
    drafts.forEach(
        (id, draft) -> {
          if (turn.nanos() - draft.heardNanos() > silenceNanos
              && draft.quotas().stream().anyMatch(quotas::contains)
              && isDraft(turn.state(), id)) {
            turn.record(new GfsEvent.DraftDropped(id));
          }
        });
    tick(turn);
  }

  /** Somebody works on this draft. */
  public void heard(long draftId, long nanos) {
    drafts.computeIfPresent(draftId, (id, was) -> new Draft(was.quotas(), was.bytes(), nanos));
  }

  /** Makes the oldest deletions final, where this event has made a quota's deletions too many. */
  public void recorded(Turn turn, GfsEvent event) {
    if (event instanceof GfsEvent.Hidden hidden) {
      for (String path : turn.state().names().quotas().deleted(hidden.id()).quotas()) {
        QuotaTable table = turn.state().names().quotas();
        List<Long> ids = rules.excessDeletions(table, table.quota(path));
        if (!ids.isEmpty()) {
          turn.record(new GfsEvent.Expired(ids, false));
        }
      }
    }
  }

  /** Forgets the drafts that are published or given up. */
  public void tick(Turn turn) {
    List.copyOf(drafts.keySet()).stream()
        .filter(id -> !isDraft(turn.state(), id))
        .forEach(this::forget);
  }

  private static boolean isDraft(Metadata state, long fileId) {
    FileEntry file = state.names().file(fileId);
    return file != null && file.isDraft();
  }

  private void forget(long draftId) {
    Draft draft = drafts.remove(draftId);
    if (draft != null) {
      count(draft, -1);
    }
  }

  private void count(Draft draft, int times) {
    for (String path : draft.quotas()) {
      underWay.merge(path, times * draft.bytes(), Long::sum);
      underWay.remove(path, 0L);
    }
  }
}
