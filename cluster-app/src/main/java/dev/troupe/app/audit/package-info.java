/**
 * The audit log. Each node writes what came in at its own ports to its own disk ({@link
 * dev.troupe.app.audit.AuditLog}), so a line needs no majority, and a stranger's refused logins
 * reach no Raft log. {@link dev.troupe.app.audit.AuditReader} merges the nodes' files by time.
 */
package dev.troupe.app.audit;
