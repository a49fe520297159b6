package dev.troupe.gfs.s3.body;

/** Verifies the chain of signatures in a body. Each method throws if its signature is wrong. */
public interface ChunkSignatures {
  void verifyChunk(byte[] sha256, String signature);

  void verifyTrailer(byte[] sha256, String signature);
}
