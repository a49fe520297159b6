package dev.troupe.company.machines;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.Collection;

/**
 * The switch between the machines: a bridge, to which each network namespace has a cable of its
 * own. Who runs this process is at the switch, too, and reaches each machine whatever is cut.
 */
final class Switch {

  /** Lets a device carry loopback addresses, of which lo keeps 127.0.0.1 alone. */
  private static final String ROUTE_LOOPBACK =
      """
      ip address flush dev lo
      ip address add 127.0.0.1/32 dev lo
      echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet
      """;

  private final String own;

  /**
   * From one machine to another.
   *
   * @param from the sender's address
   * @param to the receiver's
   */
  record Way(String from, String to) {}

  /**
   * Makes it, in a network of its own.
   *
   * @throws IllegalStateException if this process can reach any other: then the machines' addresses
   *     could be somebody else's
   */
  Switch(String address) throws IOException {
    if (NetworkInterface.networkInterfaces().anyMatch(it -> !it.getName().equals("lo"))) {
      throw new IllegalStateException(
          "not in a network of its own: run scripts/trial four-machines");
    }
    own = address;
    rules(ROUTE_LOOPBACK, "sh", "-e");
    Shell.run("ip link add switch type bridge");
    Shell.run("ip address add " + own + "/24 scope global dev switch");
    Shell.run("ip link set switch up");
  }

  /**
   * A network namespace of this name, with a cable to the switch. A port that listens on its
   * loopback can be asked from the switch, as from a terminal on the machine.
   */
  void connect(String name, String address, int loopbackPort) {
    Shell.run("ip netns add " + name);
    Shell.run("ip link add " + name + " type veth peer name eth0 netns " + name);
    Shell.run("ip link set " + name + " master switch up");
    Shell.run("ip -n " + name + " link set lo up");
    rules(ROUTE_LOOPBACK, "ip", "netns", "exec", name, "sh", "-e");
    Shell.run("ip -n " + name + " address add " + address + "/24 scope global dev eth0");
    Shell.run("ip -n " + name + " link set eth0 up");
    rules(
        """
        table ip terminal {
          chain in {
            type nat hook prerouting priority dstnat
            ip saddr %s tcp dport %d dnat to 127.0.0.1
          }
        }
        """
            .formatted(own, loopbackPort),
        "ip",
        "netns",
        "exec",
        name,
        "nft",
        "-f",
        "-");
  }

  /** From now on so many of a hundred packets are lost on these ways; nobody is told. */
  void drop(Collection<Way> ways, int percent) {
    StringBuilder rules = new StringBuilder("table bridge cut {\n  chain between {\n");
    rules.append("    type filter hook forward priority 0\n");
    for (Way way : ways) {
      rules.append(
          "    ip saddr %s ip daddr %s numgen random mod 100 >= %d drop\n"
              .formatted(way.from(), way.to(), 100 - percent));
    }
    rules(rules.append("  }\n}\n").toString(), "nft", "-f", "-");
  }

  /** All packets pass again. */
  void heal() {
    Shell.run("nft delete table bridge cut");
  }

  private static void rules(String rules, String... command) {
    Shell.run(rules, Path.of("."), command);
  }
}
