/**
 * Reads and checks a node's settings, and derives its ports and the shares of its heap from them.
 */
package dev.troupe.app.node.settings;
