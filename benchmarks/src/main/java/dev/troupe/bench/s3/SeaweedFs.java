package dev.troupe.bench.s3;

import dev.troupe.bench.launch.PortRow;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * SeaweedFS, whose design is the closest to ours. Its S3 gateway writes straight to the volume
 * servers, and in 4.18 ignores the filer's rule {@code fsync}.
 */
record SeaweedFs(String version) implements S3System {
  static final String NAME = "seaweedfs";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String setup() {
    return "three volume servers with a replica each, which do not sync; one master and one filer,"
        + " which neither replicates nor syncs the names";
  }

  @Override
  public S3Client start(Servers servers) throws IOException, InterruptedException {
    int master = PortRow.free(2 * (3 + Servers.COUNT));
    int filer = master + 2;
    int s3 = master + 4;
    launch(
        servers,
        "server",
        "server -filer -s3 -volume.max=32 -master.telemetry=false -master.peers=none"
            + " -master.defaultReplication=002 -s3.port.iceberg=0 -filer.localSocket=f -s3.localSocket=s"
            + ports("master.", master)
            + ports("filer.", filer)
            + ports("s3.", s3)
            + ports("volume.", s3 + 2));
    for (int i = 2; i <= Servers.COUNT; i++) {
      launch(
          servers,
          "volume-" + i,
          "volume -max=32 -mserver="
              + S3Client.HOST
              + ":"
              + master
              + "."
              + (master + 1)
              + ports("", s3 + 2 * i));
    }
    return S3Client.onLoopback(s3);
  }

  private static String ports(String part, int first) {
    return " -%sport=%s -%sport.grpc=%s".formatted(part, first, part, first + 1);
  }

  private static void launch(Servers servers, String name, String words) throws IOException {
    String command =
        "weed " + words + " -dir=. -ip=" + S3Client.HOST + " -ip.bind=" + S3Client.HOST;
    servers.launch(
        name,
        List.of(command.split(" ", -1)),
        Map.of("AWS_ACCESS_KEY_ID", S3Client.KEY, "AWS_SECRET_ACCESS_KEY", S3Client.SECRET));
  }
}
