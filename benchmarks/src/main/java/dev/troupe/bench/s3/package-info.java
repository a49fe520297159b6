/** {@code troupe bench gfs --s3}: the S3 port beside MinIO and SeaweedFS. */
package dev.troupe.bench.s3;
