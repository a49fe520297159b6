/**
 * Lets a node make the calls of a command that has only a login, with that user's rights. A call is
 * a POST whose body is a JSON array of arguments, a line feed, and any bytes. Its answer is that of
 * {@link dev.troupe.app.node.http.LongCalls}. Readers pass over fields that they do not know, so
 * commands and nodes may be of different releases.
 */
package dev.troupe.app.calls;
