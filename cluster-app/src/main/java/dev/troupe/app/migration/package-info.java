/**
 * What earlier releases have left in settings files, in a node's folder and in folders of backups.
 * It runs when those are opened, and uses no other part of the node.
 */
package dev.troupe.app.migration;
