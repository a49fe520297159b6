/** Temporary files for sorts, rollback journals, large transactions and unread results. */
package dev.troupe.aurora.scratch;
