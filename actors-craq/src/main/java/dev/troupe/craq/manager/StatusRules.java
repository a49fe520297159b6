package dev.troupe.craq.manager;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.CraqStatus;
import dev.troupe.craq.CraqStatus.ChainStatus;
import dev.troupe.craq.CraqStatus.MemberStatus;
import dev.troupe.craq.CraqStatus.NodeStatus;
import dev.troupe.craq.CraqStatus.State;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.Write.Totals;
import java.util.Comparator;
import java.util.List;

/** Tells an operator what the manager knows. */
record StatusRules(CraqSettings settings, Configuration configuration, Nodes nodes) {
  CraqStatus status() {
    ChainRules rules = new ChainRules(settings, configuration, nodes);
    List<Chain> chains = configuration.chains();
    return new CraqStatus(
        chains.stream().map(this::of).toList(),
        nodes.byName().values().stream().map(this::of).toList(),
        !chains.isEmpty() && chains.stream().allMatch(rules::isSettled));
  }

  private NodeStatus of(Nodes.Node node) {
    boolean drained = configuration.drained().contains(node.name);
    return new NodeStatus(node.name, nodes.isAlive(node), drained, node.isFull());
  }

  private ChainStatus of(Chain chain) {
    Report newest =
        chain.members().stream()
            .map(member -> nodes.lastReport(member, chain))
            .max(Comparator.comparingLong(Report::committed))
            .orElseThrow();
    List<MemberStatus> members =
        chain.membersAndJoiner().stream().map(copy -> of(copy, chain, newest)).toList();
    Totals totals = newest.totals();
    return new ChainStatus(chain.number(), chain.epoch(), members, totals.items(), totals.bytes());
  }

  private MemberStatus of(Copy copy, Chain chain, Report newest) {
    Report report = nodes.lastReport(copy, chain);
    if (!chain.members().contains(copy)) {
      long behind = Math.max(0, newest.committed() - report.committed());
      return new MemberStatus(copy.node(), State.JOINING, report.committed(), behind);
    }
    State state = nodes.isAlive(nodes.find(copy)) ? report.state() : State.WITHOUT_LEASE;
    long lag = report.last() - report.committed();
    return new MemberStatus(copy.node(), state, report.committed(), lag);
  }
}
