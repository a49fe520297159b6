/** Multipart uploads. {@code Upload} tells how they are kept in GFS. */
package dev.troupe.gfs.s3.multipart;
