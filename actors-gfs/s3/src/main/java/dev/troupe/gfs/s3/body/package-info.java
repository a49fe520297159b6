/** Decodes and verifies the bodies of requests. Begin with {@code Payload}. */
package dev.troupe.gfs.s3.body;
