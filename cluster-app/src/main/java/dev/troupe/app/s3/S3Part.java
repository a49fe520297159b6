package dev.troupe.app.s3;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.metrics.Meters;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.gfs.s3.S3Server;
import dev.troupe.net.users.Users;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Shows the S3 port in a node's status and metrics. */
record S3Part(S3Server server, URI endpoint, Users users) implements NodeService.Running {

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status = ServiceStatus.ready();
    status.details().put("endpoint", endpoint.toString());
    ArrayNode lines = status.details().putArray(ServiceStatus.CONNECT);
    lines.add(
        "export AWS_ENDPOINT_URL="
            + endpoint
            + " AWS_DEFAULT_REGION=us-east-1 AWS_REGION=us-east-1");
    lines.add(
        users.areRequired()
            ? "export $(troupe users s3-key FILE)  # FILE has NAME:SECRET"
            : "export AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any");
    if (endpoint.getScheme().equals("https")) {
      lines.add("export AWS_CA_BUNDLE=ca.pem  # the authority of the port's certificate");
    }
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var meters = new Meters<>(registry, "troupe.s3.", () -> server);
    meters.gauge("connections", "Open connections at the S3 port", S3Server::connections);
    meters.gauge("transfers", "Objects that are being streamed", S3Server::transfers);
  }

  @Override
  public void close() {
    server.close();
  }
}
