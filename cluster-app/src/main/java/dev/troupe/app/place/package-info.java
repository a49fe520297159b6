/** Where a node is: its folder, host and ports. Begin at {@code Place}. */
package dev.troupe.app.place;
