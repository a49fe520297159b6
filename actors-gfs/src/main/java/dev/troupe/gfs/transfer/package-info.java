/** Moves files for the WebHDFS and S3 ports, in bounded memory. */
package dev.troupe.gfs.transfer;
