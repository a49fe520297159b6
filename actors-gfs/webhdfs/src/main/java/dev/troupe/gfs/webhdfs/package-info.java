/**
 * Hadoop's WebHDFS REST protocol over a client of GFS. Begin with {@code WebHdfsServer}; {@code
 * Operations} lists what it answers.
 */
package dev.troupe.gfs.webhdfs;
