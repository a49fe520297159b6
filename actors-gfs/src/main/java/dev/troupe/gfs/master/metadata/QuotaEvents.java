package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.master.metadata.QuotaTable.Charge;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the {@link QuotaTable} in step with each event that changes the names. */
public final class QuotaEvents {

  private QuotaEvents() {}

  /**
   * @param names with all else that the event does
   */
  static Namespace after(Metadata before, GfsEvent event, Namespace names) {
    QuotaTable table = afterDeletion(event, names.quotas());
    if (event instanceof GfsEvent.QuotaSet set) {
      table = table.withLimits(set.path(), set.bytes(), set.files());
    } else if (event instanceof GfsEvent.FolderCharged charged) {
      table = recounted(table, charged.path(), charged.quotas());
    }
    for (String path :
        Stream.concat(grown(before, event).stream(), lost(event).stream()).toList()) {
      for (String folder : table.stagedAround(path)) {
        table = recounted(table, folder, table.staged(folder).quotas());
      }
    }
    return table.names();
  }

  /** A staging folder is charged until it is gone. */
  private static QuotaTable recounted(QuotaTable table, String folder, List<String> quotas) {
    Totals now = table.totalsAt(folder);
    return table.withStaged(
        folder, now.equals(Totals.NONE) ? Charge.NONE : new Charge(quotas, now));
  }

  private static QuotaTable afterDeletion(GfsEvent event, QuotaTable before) {
    QuotaTable table = before;
    if (event instanceof GfsEvent.Hidden hidden) {
      table = recounted(table, hidden.id(), List.copyOf(table.holdingFor(hidden.path())));
    } else if (event instanceof GfsEvent.Undeleted back) {
      table = recounted(table, back.id(), table.deleted(back.id()).quotas());
    } else if (event instanceof GfsEvent.Expired expired) {
      for (long id : expired.ids()) {
        table = table.withDeleted(id, Charge.NONE);
      }
    }
    return table;
  }

  private static QuotaTable recounted(QuotaTable table, long hiddenId, List<String> quotas) {
    Namespace names = table.names();
    HiddenName name = names.hidden().get(hiddenId);
    return table.withDeleted(
        hiddenId,
        name == null
            ? Charge.NONE
            : new Charge(quotas, names.totals(names.child(FolderRow.HIDDEN, name.name()))));
  }

  /** The path at or above which an event may add names or bytes. */
  public static Optional<String> grown(Metadata before, GfsEvent event) {
    Namespace names = before.names();
    if (event instanceof GfsEvent.FolderMade made) {
      return Optional.of(made.path());
    } else if (event instanceof GfsEvent.FolderCharged charged) {
      return Optional.of(charged.path());
    } else if (event instanceof GfsEvent.RecordsCreated made) {
      return Optional.of(made.path());
    } else if (event instanceof GfsEvent.Published published) {
      return Optional.of(published.path());
    } else if (event instanceof GfsEvent.Renamed renamed) {
      return Optional.of(renamed.to());
    } else if (event instanceof GfsEvent.Undeleted back) {
      return Optional.of(back.to());
    } else if (event instanceof GfsEvent.SnapshotTaken taken) {
      return Optional.of(taken.to());
    } else if (event instanceof GfsEvent.SnapshotEnded) {
      return Optional.of(before.snapshot().to().toString());
    } else if (event instanceof GfsEvent.ReplicationSet set) {
      return pathOf(names.file(set.fileId()));
    } else if (event instanceof GfsEvent.ChunkAdded added) {
      return pathOf(names.file(added.fileId()));
    } else if (event instanceof GfsEvent.Appended appended) {
      return pathOf(names.file(names.file(appended.draftId()).origin()));
    }
    return Optional.empty();
  }

  private static Optional<String> lost(GfsEvent event) {
    if (event instanceof GfsEvent.Deleted deleted) {
      return Optional.of(deleted.path());
    } else if (event instanceof GfsEvent.Hidden hidden) {
      return Optional.of(hidden.path());
    }
    return event instanceof GfsEvent.Renamed renamed
        ? Optional.of(renamed.from())
        : Optional.empty();
  }

  /** Empty for a draft, and for a deleted file. */
  public static Optional<String> pathOf(FileEntry file) {
    return AppendRules.hasPath(file) ? Optional.of(file.path().toString()) : Optional.empty();
  }
}
