/** Keeps clients from a system that has only a part of its backup. */
package dev.troupe.net.restore;
