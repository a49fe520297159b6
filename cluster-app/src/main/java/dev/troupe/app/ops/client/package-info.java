/** How a command calls a node's HTTP routes and its data port, and as which user. */
package dev.troupe.app.ops.client;
