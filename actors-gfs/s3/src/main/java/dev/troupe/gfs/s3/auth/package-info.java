/** Signatures, and the rights of their users. Begin with {@code Authentication}. */
package dev.troupe.gfs.s3.auth;
