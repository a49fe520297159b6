/** A node's scheduler, which wakes only when a timer is due. */
package dev.troupe.app.timers;
