/**
 * Sessions, from the caller's node to an engine. A {@code ClientSession} keeps what outlives a
 * writer, and sends each call over a {@code Link} to a {@code Session} actor at the writer or a
 * replica, which waits for an engine and runs the statement. Begin to read at {@code Session}.
 */
package dev.troupe.aurora.session;
