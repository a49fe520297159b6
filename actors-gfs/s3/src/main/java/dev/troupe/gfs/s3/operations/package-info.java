/** The operations on buckets and objects. Each class serves one {@code Call}. */
package dev.troupe.gfs.s3.operations;
