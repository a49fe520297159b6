/**
 * Lets a node make a command's calls, so that the command needs no ActorSystem and no data port. A
 * service declares its calls as a Java interface, and each {@link dev.troupe.app.calls.Call} of it
 * travels by one of two transports.
 *
 * <ul>
 *   <li>{@link dev.troupe.app.calls.NodeSocket} is a Unix domain socket for the node's own account.
 *       It serves only commands of its own build, and so needs no JSON, which is slow to load.
 *   <li>{@link dev.troupe.app.calls.Gateway} takes HTTP from any machine and release, and makes
 *       each call with its user's rights.
 * </ul>
 */
package dev.troupe.app.calls;
