package dev.troupe.vmft.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.arbiter.Table.Changed;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.VmMessage.Claim;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Order;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ArbiterRulesTest {
  private final VmSettings settings = VmSettings.of(ConfigFactory.load());
  private final Nodes nodes = new Nodes(settings, node -> false);
  private Table table = Table.EMPTY;

  private void hear(String node, int portOffset) {
    nodes.hear(
        new Heartbeat(
            node, 1, 0, portOffset, List.of(), new TreeMap<>(), new TreeMap<>(), Map.of()));
  }

  private ArbiterRules rules() {
    return new ArbiterRules(settings, table, nodes);
  }

  private Guest apply(Guest guest) {
    table = table.after(new Changed(guest, Table.NO_ORDER));
    return guest;
  }

  private Guest run(String name, int port) {
    Optional<GuestSpec> spec = Optional.of(GuestSpec.of(name, port));
    return apply(rules().onOrder(new Order(port, "n1", Order.Kind.RUN, name, spec, "", 0)));
  }

  @Test
  void ofTwoClaimsOfAnEpochOnlyTheFirstWins_2_3() {
    hear("n1", 0);
    Guest guest = apply(run("a", 80).withBackup("n2", 1));
    CopyId backup = guest.pair().backup().orElseThrow();
    Claim ofBackup = new Claim(guest.id(), backup, guest.epoch(), true);

    assertThat(apply(rules().onPetition(ofBackup).orElseThrow()).copies()).containsExactly(backup);
    assertThat(rules().onPetition(ofBackup)).isEmpty();
    assertThat(
            rules().onPetition(new Claim(guest.id(), guest.pair().primary(), guest.epoch(), true)))
        .isEmpty();
  }

  @Test
  void onlyAnExitWithCodeZeroGivesUpTheCheckpointUnasked() {
    hear("n1", 0);
    Guest guest = run("a", 80);
    TreeMap<Long, Long> epochs = new TreeMap<>(Map.of(guest.id(), guest.epoch()));
    nodes.hear(new Heartbeat("n1", 1, 0, 0, List.of(), new TreeMap<>(), epochs, Map.of()));

    apply(guest.in(Guest.Phase.EXITED, Guest.exitReason(2)));
    assertThat(beginsEmpty(Order.Kind.START)).isFalse();
    apply(guest.in(Guest.Phase.EXITED, Guest.exitReason(0)));
    assertThat(beginsEmpty(Order.Kind.START)).isTrue();
    assertThat(beginsEmpty(Order.Kind.START_FROM_CHECKPOINT)).isFalse();
  }

  private boolean beginsEmpty(Order.Kind start) {
    return rules().onOrder(new Order(1, "n1", start, "a", Optional.empty(), "", 0)).beganEmpty();
  }

  @Test
  void portsThatMeetByTheNodesOffsetsAreRefused() {
    hear("n1", 0);
    hear("n2", 100);
    run("a", 8080);

    assertThatThrownBy(() -> run("b", 8180)).hasMessageContaining("a has port 8080");
    assertThatThrownBy(() -> run("b", 7980)).hasMessageContaining("a has port 8080");
    assertThat(run("b", 8280).pair().primary().node()).isEqualTo("n2");
  }
}
