/** S3's requests, errors and XML. {@code Operation} lists what the port answers. */
package dev.troupe.gfs.s3.wire;
