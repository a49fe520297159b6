/** GFS on the members of a Pekko cluster. Begin at {@link dev.troupe.gfs.cluster.GfsNode}. */
package dev.troupe.gfs.cluster;
