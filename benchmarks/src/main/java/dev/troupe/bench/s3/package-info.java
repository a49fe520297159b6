/** {@code troupe bench gfs --s3}: the S3 port beside SeaweedFS. */
package dev.troupe.bench.s3;
