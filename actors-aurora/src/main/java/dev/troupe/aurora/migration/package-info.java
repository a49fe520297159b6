/** The messages that only the nodes of release 0.6 send. */
package dev.troupe.aurora.migration;
