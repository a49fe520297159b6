/** Changes many names of a tree in one step of the master, as the commit of a table needs it. */
package dev.troupe.gfs.merge;
