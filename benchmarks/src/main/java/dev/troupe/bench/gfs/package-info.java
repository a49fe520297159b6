/**
 * GFS on three nodes, as its users start it, beside HDFS and plain files: large files, records that
 * are appended, and many small files.
 */
package dev.troupe.bench.gfs;
