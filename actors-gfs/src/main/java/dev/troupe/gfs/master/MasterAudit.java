package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.util.Optional;

/** The audit log's lines for the changes that clients of the data port ask of the master. */
public record MasterAudit(Audit audit) {

  /** Takes a request that is carried out, with the namespace before it and its answer. */
  void changing(Namespace names, MasterRequest request, Answer answer) {
    audit
        .ofDataPort(request.replyTo())
        .flatMap(by -> event(names, request, answer, by))
        .ifPresent(audit::record);
  }

  private static Optional<AuditEvent> event(
      Namespace names, MasterRequest request, Answer answer, Origin by) {
    if (answer instanceof GfsMessage.Refused) {
      return Optional.empty();
    } else if (answer instanceof AttributeMessage.QuotaListing set) {
      return Optional.of(GfsAudit.quotaSet(by, set.quotas().get(0)));
    } else if (request instanceof GfsMessage.Delete ask && isFolder(names, ask.path())) {
      return GfsAudit.deleted(by, ask.path(), ask.forGood());
    } else if (request instanceof GfsMessage.Merge ask) {
      return GfsAudit.merged(by, ask.merge());
    } else if (request instanceof GfsMessage.Purge ask) {
      return Optional.of(GfsAudit.purged(by, ask.path()));
    }
    return Optional.empty();
  }

  private static boolean isFolder(Namespace names, String path) {
    Namespace.Entry entry = names.entry(NamespacePath.of(NamespacePathRules.normal(path)));
    return entry != null && entry.isFolder();
  }
}
