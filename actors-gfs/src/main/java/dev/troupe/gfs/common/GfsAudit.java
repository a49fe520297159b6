package dev.troupe.gfs.common;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The audit log's lines for the changes of GFS that do away with folders, or set quotas. */
public final class GfsAudit {
  private static final String SYSTEM = "gfs";

  private GfsAudit() {}

  /** Empty for the working folders of jobs, which come and go with them. */
  public static Optional<AuditEvent> deleted(Origin by, String folder, boolean forGood) {
    return Optional.of(AuditEvent.folderDeleted(by, SYSTEM, folder).with("forGood", forGood))
        .filter(event -> !folder.matches(UserRights.JOBS_FOLDER + "/.+"));
  }

  public static AuditEvent purged(Origin by, String path) {
    return AuditEvent.of(Action.PURGE, by).with("system", SYSTEM).with("path", path);
  }

  /** With the limits as they are afterwards. */
  public static AuditEvent quotaSet(Origin by, Quota quota) {
    return AuditEvent.of(Action.QUOTA_SET, by)
        .with("system", SYSTEM)
        .with("path", quota.path())
        .with("bytes", quota.bytes())
        .with("files", quota.files());
  }

  /** Gives the change of a quota that a node asks for on a client's behalf its line. */
  public static CompletionStage<Quota> settingQuota(
      Audit audit, Origin by, String path, CompletionStage<Quota> work) {
    AuditEvent asked =
        AuditEvent.of(Action.QUOTA_SET, by).with("system", SYSTEM).with("path", path);
    return audit.recordAfter(
        work.thenApply(
            quota -> {
              audit.record(quotaSet(by, quota));
              return quota;
            }),
        asked,
        GfsException::hadNoEffect,
        quota -> false);
  }

  /** Empty if it only adds. */
  public static Optional<AuditEvent> merged(Origin by, FolderMerge merge) {
    return merge.replaced().isEmpty()
        ? Optional.empty()
        : Optional.of(
            AuditEvent.of(Action.FOLDER_REPLACE, by)
                .with("system", SYSTEM)
                .with("path", merge.to())
                .with("replaced", merge.replaced()));
  }

  /** Gives a merge that a node asks for on a command's behalf its line. */
  public static CompletionStage<FolderMerge.Outcome> merging(
      Audit audit, Origin by, FolderMerge merge, CompletionStage<FolderMerge.Outcome> work) {
    return merged(by, merge)
        .<CompletionStage<FolderMerge.Outcome>>map(
            event ->
                audit.recordAfter(
                    work, event, GfsException::hadNoEffect, FolderMerge.Outcome.MERGED::equals))
        .orElse(work);
  }
}
