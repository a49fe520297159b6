/**
 * What the launcher and the commands keep of the nodes on this machine: roles, heaps, places and
 * identities.
 */
package dev.troupe.app.ops.local;
