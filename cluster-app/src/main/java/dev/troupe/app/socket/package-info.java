/**
 * Lets a command borrow the clients of a node on its machine, and so start no ActorSystem. Calls of
 * a Java interface travel over a Unix domain socket, between processes of the same build.
 */
package dev.troupe.app.socket;
