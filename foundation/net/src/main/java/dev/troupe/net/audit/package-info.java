/**
 * The events of the audit log. A port or a master hands an {@link dev.troupe.net.audit.AuditEvent}
 * to {@link dev.troupe.net.audit.Audit}, and the node writes it down.
 */
package dev.troupe.net.audit;
