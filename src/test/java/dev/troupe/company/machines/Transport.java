package dev.troupe.company.machines;

/** What carries the messages of Raft between the machines. */
enum Transport {
  /** Artery with mutual TLS, as between real machines. */
  TLS("10.0.0."),

  /**
   * Raft's lanes, which exist without TLS alone. A node does without TLS only at a loopback
   * address, so the machines have such addresses, and route them over the switch.
   */
  LANES("127.1.0.");

  private final String subnet;

  Transport(String subnet) {
    this.subnet = subnet;
  }

  String address(int host) {
    return subnet + host;
  }
}
