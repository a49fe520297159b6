/** The group's commands, and the messages between nodes. Begin at {@code GroupMessage}. */
package dev.troupe.replicated.protocol;
