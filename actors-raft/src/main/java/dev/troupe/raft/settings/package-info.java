/** Checks of the settings of an application that embeds Raft. */
package dev.troupe.raft.settings;
