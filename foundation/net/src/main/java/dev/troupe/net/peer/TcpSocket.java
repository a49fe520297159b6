package dev.troupe.net.peer;

/**
 * One end of a connection, or a listener, as Linux reports it.
 *
 * @param uid means nothing unless the socket {@link #tellsUid}: Linux then reports 0, as for root
 */
record TcpSocket(int state, long uid, long inode) {
  private static final int ESTABLISHED = 1;
  private static final int SYN_SENT = 2;
  private static final int SYN_RECV = 3;
  private static final int FIN_WAIT1 = 4;
  private static final int LISTEN = 10;

  /** From 6.18 on, Linux keeps a closed socket's uid until its FIN is acknowledged. */
  private static final boolean KEEPS_UID =
      System.getProperty("os.version").matches("(6\\.(1[89]|[2-9]\\d)|[7-9]\\.|\\d\\d\\.).*");

  /** Whether a process has it open, and it is past its handshake. */
  boolean isHeld() {
    return inode != 0 && state != SYN_SENT;
  }

  boolean tellsUid() {
    return isHeld() || (KEEPS_UID && state == FIN_WAIT1);
  }

  boolean awaitsAccept() {
    return inode == 0 && (state == ESTABLISHED || state == SYN_RECV);
  }

  boolean listens() {
    return state == LISTEN;
  }
}
