/**
 * The S3 protocol over a client of GFS. Applications call {@link dev.troupe.gfs.s3.S3Node}.
 *
 * <p>Reading order: {@code S3Protocol} parses a request with {@code wire}, admits it with {@code
 * auth}, and hands it to {@code operations} or {@code multipart}. Those read its body through
 * {@code body}. The port keeps no state: GFS' master judges every change.
 */
package dev.troupe.gfs.s3;
