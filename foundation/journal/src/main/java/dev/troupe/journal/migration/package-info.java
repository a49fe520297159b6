/** Brings a journal of an earlier format to today's when its folder is opened. */
package dev.troupe.journal.migration;
