package dev.troupe.bench.s3;

import dev.troupe.bench.launch.PortRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** MinIO, which has erasure codes in place of replicas. */
record Minio(String version) implements S3System {
  static final String NAME = "minio";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String setup() {
    return "three servers that each sync a shard of half the object with its metadata, so they write"
        + " half as much as three replicas, and may lose one disk";
  }

  @Override
  public int start(Servers servers) throws IOException, InterruptedException {
    int first = PortRow.free(Servers.COUNT);
    List<String> drives =
        IntStream.range(0, Servers.COUNT)
            .mapToObj(
                i ->
                    "http://"
                        + S3Client.HOST
                        + ":"
                        + (first + i)
                        + servers.folder.resolve("drive-" + i))
            .toList();
    Map<String, String> environment =
        Map.of(
            "MINIO_ROOT_USER",
            S3Client.KEY,
            "MINIO_ROOT_PASSWORD",
            S3Client.SECRET,
            "MINIO_UPDATE",
            "off",
            "MINIO_CALLHOME_ENABLE",
            "off",
            "MINIO_BROWSER",
            "off",
            // Otherwise it refuses folders on the system's disk.
            "MINIO_CI_CD",
            "on");
    for (int i = 0; i < Servers.COUNT; i++) {
      List<String> command =
          new ArrayList<>(
              List.of(
                  "minio", "server", "--quiet", "--address", S3Client.HOST + ":" + (first + i)));
      command.addAll(drives);
      servers.launch("server-" + i, command, environment);
    }
    for (int i = 0; i < Servers.COUNT; i++) {
      S3Client server = new S3Client(first + i);
      servers.await(() -> S3Client.text(server.connect("GET", "/minio/health/cluster")));
    }
    return first;
  }
}
