package dev.troupe.app.zookeeper;

import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.membership.RoleGroup;
import dev.troupe.app.node.membership.RoleVoters;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.ZooKeeperNode;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One node's part of ZooKeeper. */
final class ZooKeeperPart implements NodeService.Running {
  private final RoleGroup group;

  private final ZooKeeperMember member;
  private final ZooKeeperMeters meters;
  private final long fullTreeBytes;
  private final String host;
  private final ZooKeeperPort port;
  private final CommandRoutes routes;
  private final Map<String, NodeService.Route> tree;

  ZooKeeperPart(NodeContext node) throws IOException {
    ZooKeeperSettings settings = ZooKeeperSettings.of(node.system().settings().config());
    Consumer<ChannelPipeline> tls = node.clientTls("ZooKeeper");
    group =
        new RoleGroup(
            node.system(),
            node.settings(),
            node.cluster(),
            new RoleVoters(ZooKeeperNode.ROLE, ZooKeeperNode.ROLE));
    ZooKeeperNode own = ZooKeeperNode.start(node.system(), group::start);
    member = own.member();
    // The tree stays below its limit, as the write that would pass it is refused.
    fullTreeBytes = settings.maxTreeBytes() - settings.maxTreeBytes() / 50;
    meters = new ZooKeeperMeters(group::last, settings.maxTreeBytes());
    host = node.access("zookeeper", settings.restrictsClients()).host();
    int number = node.port("zookeeper");
    try {
      port = own.listen(host, number, tls);
    } catch (IOException e) {
      group.close();
      throw DeclaredPort.named("zookeeper").cannotListen(number, e);
    }
    routes = new CommandRoutes(node.system(), member, own.admin());
    tree = TreeRoutes.of(node.system(), Optional.of(member));
  }

  /** A server that is too busy to report in time still serves, and only its figures are missing. */
  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status =
        group.status(
            groups,
            "leader",
            "this node has no vote in ZooKeeper's group",
            "no leader known of ZooKeeper's group");
    status.details().put("address", Member.withPort(host, port.port()));
    status
        .details()
        .put("maxRequestBytes", member.settings().maxRequestBytes())
        .put("longWrites", true);
    return member
        .report(ServerReport.Detail.SUMS, limit)
        .handle(
            (report, late) -> {
              if (report != null) {
                meters.show(report);
                if (report.treeBytes() > fullTreeBytes) {
                  status.degrade(
                      "the tree is full; delete znodes, or raise troupe.zookeeper.max-tree-bytes");
                }
                status
                    .details()
                    .put("zxid", report.zxid())
                    .put("znodes", report.znodes())
                    .put("treeBytes", report.treeBytes())
                    .put("connections", report.connections())
                    .put("watches", report.watches());
              }
              return status;
            });
  }

  @Override
  public boolean isUnused() {
    return member.isUnused();
  }

  @Override
  public List<String> actors() {
    return Stream.concat(Stream.of(ZooKeeperMember.SERVER), group.actors().stream()).toList();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    meters.bindTo(registry);
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    Map<String, NodeService.Route> all = new TreeMap<>(tree);
    all.put(CommandRoutes.ROOT, routes);
    return all;
  }

  @Override
  public List<Panel> panels() {
    return List.of(Panel.link("tree", "ZooKeeper"));
  }

  @Override
  public void close() {

    routes.close();
    port.close();
    group.close();
  }
}
