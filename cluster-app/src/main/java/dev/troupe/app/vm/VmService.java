package dev.troupe.app.vm;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.HugeMethods;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.vmft.GuestHandover;
import dev.troupe.vmft.Guests;
import dev.troupe.vmft.VmNode;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.wasm.WasmLoader;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** VMware FT: copies of guests, and a gateway to all guests, on each node that has the role. */
@ServiceSpec(
    role = VmNode.ROLE,
    onDemand = "guests",
    needs = GfsNode.ROLE,
    heapMegabytes = VmService.HEAP_MEGABYTES,
    javaOptions = {HugeMethods.COMPILE, HugeMethods.METASPACE},
    portOffsetSetting = "troupe.vm.gateway.port-offset",
    settings = {"vmft", "troupe-vm-wasm.conf"},
    commands = "dev.troupe.app.vm.cli.VmCommand",
    simulations = "dev.troupe.app.vm.cli.SimVmCommand",
    withoutBackup = "its guests are in no backup")
public final class VmService implements NodeService {
  static final int HEAP_MEGABYTES = 768;
  private static final String HEAP_PERCENT = "troupe.vm.wasm.heap-percent";

  /** The library's default would leave the node's other services too little. */
  @Override
  public Config complete(Config config, NodeSettings node) {
    boolean isSet = config.getValue(HEAP_PERCENT).origin().resource() == null;
    long large =
        ServiceSpecs.of(node.roles()).filter(it -> it.heapMegabytes() >= HEAP_MEGABYTES).count();
    int percent = large > 1 ? 25 : 35;
    return isSet ? config : config.withValue(HEAP_PERCENT, ConfigValueFactory.fromAnyRef(percent));
  }

  @Override
  public void check(Config config) {
    VmSettings.of(config);
    WasmLoader.of(config);
  }

  @Override
  public long heapBytes(Config config) {
    return Runtime.getRuntime().maxMemory() / 100 * config.getInt(HEAP_PERCENT);
  }

  @Override
  public Running start(NodeContext node) {
    HugeMethods.expect(name());
    VmNode vm = VmNode.get(node.system());
    return new VmPart(node.settings().name(), vm, new GuestCalls(node, vm.guests()));
  }

  @Override
  public void standBy(NodeContext node) {
    node.oncePlayed(name(), () -> VmNode.standBy(node.system()));
  }

  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    Guests guests = VmNode.guestsOf(here.system());
    boolean answers =
        cluster.nodes().stream()
            .anyMatch(it -> it.place().name().equals(leaving) && it.reachable());
    boolean isAlive =
        Optional.ofNullable(here.cluster().nodes().get(leaving))
            .filter(Directory.Node::reachable)
            .isPresent();
    return new GuestHandover(guests, node -> answers || isAlive)
        .retire(leaving, cluster.isAloneWith(name(), leaving));
  }
}
