package dev.troupe.bench.s3;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import dev.troupe.bench.result.Measured;
import java.io.IOException;
import java.util.List;

/** An object store on three servers of this machine. */
public interface S3System extends Measured {
  /** As on the command line. */
  List<String> NAMES = List.of(TroupeS3.NAME, SeaweedFs.NAME, TroupeS3.FLUSH);

  /** Those that are measured unless others are named. */
  List<String> USUAL = List.of(TroupeS3.NAME, SeaweedFs.NAME);

  /** One of {@link #NAMES}. The peer must be on the PATH. */
  static S3System named(String name, Deployment where) throws IOException, InterruptedException {
    return switch (name) {
      case SeaweedFs.NAME -> new SeaweedFs(Servers.version("weed", "version", "seaweedfs"));
      default -> new TroupeS3(name, where, TroupeNodes.version(where.launcher()));
    };
  }

  /** Starts its processes, and returns a client of the first, which need not answer yet. */
  S3Client start(Servers servers) throws IOException, InterruptedException;
}
