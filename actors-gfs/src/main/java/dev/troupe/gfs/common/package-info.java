/** Formats and small rules that more than one of master, chunkserver and client need. */
package dev.troupe.gfs.common;
