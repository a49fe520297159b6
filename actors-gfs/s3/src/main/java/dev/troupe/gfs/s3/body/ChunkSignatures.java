package dev.troupe.gfs.s3.body;

import org.apache.pekko.annotation.InternalApi;

/** Verifies the chain of signatures in a body. Each method throws if its signature is wrong. */
@InternalApi
public interface ChunkSignatures {
  void verifyChunk(byte[] sha256, String signature);

  void verifyTrailer(byte[] sha256, String signature);
}
