package dev.troupe.company.machines;

/** What carries the messages of Raft between the machines. */
enum Transport {
  /** Artery with mutual TLS, as between real machines. */
  TLS("10.0.0.", "troupe.clients.tls-required = off"),

  /**
   * Raft's lanes, without TLS. A node does without TLS only at a loopback address, so the machines
   * have such addresses, and route them over the switch.
   */
  LANES("127.1.0.", "troupe.raft.lane.enabled = on");

  private final String subnet;
  private final String settings;

  Transport(String subnet, String settings) {
    this.subnet = subnet;
    this.settings = settings;
  }

  /** For each node's file. */
  String settings() {
    return settings;
  }

  String address(int host) {
    return subnet + host;
  }
}
