/** Limits the bytes and the names in a folder, as the quotas of HDFS do. */
package dev.troupe.gfs.master.quotas;
