/**
 * Divides the room of a node's file systems among its systems. {@link
 * dev.troupe.journal.budget.BudgetRules} decides, and each system asks its {@link
 * dev.troupe.journal.budget.DiskAccount} before it grows.
 */
package dev.troupe.journal.budget;
