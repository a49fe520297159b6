package dev.troupe.raft.redis;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.raft.redis.feed.Topic;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What a connection knows of its client. Belongs to the connection's event loop; CLIENT LIST reads
 * it from other loops too, and may see values that are a moment old.
 */
final class ClientState {

  private static final int RESP2 = 2;

  final long id;
  final String address;
  final String localAddress;
  final Set<Topic> channels = new LinkedHashSet<>(0);
  final Set<Topic> patterns = new LinkedHashSet<>(0);
  final long openedNanos;
  final ClientLogin login;
  final Selection selection = new Selection();
  boolean atSlotsPort;
  boolean atSentinelPort;
  int protocol = RESP2;

  boolean askedForMap;
  boolean askedForNodes; // by the command that is being executed
  boolean behindNodes; // the command before it was CLUSTER NODES
  boolean asking;
  boolean blocked;
  private boolean repliesOff;
  private boolean skipsNext;
  private boolean silent; // the command that is being executed gets no reply
  String name = "";
  String libraryName = "";
  String libraryVersion = "";
  String lastCommand = "NULL";
  long session;
  long lastSequence; // used in the session, as far as is known here
  int window = 1;
  long activeNanos;
  int queued = -1;
  int inputBytes;
  int outstanding;
  long outputBytes;

  ClientState(long id, String address, String localAddress, long openedNanos, ClientLogin login) {
    this.id = id;
    this.address = address;
    this.localAddress = localAddress;
    this.activeNanos = openedNanos;
    this.openedNanos = openedNanos;
    this.login = login;
  }

  /** As if it had just connected. */
  void reset() {
    protocol = RESP2;
    login.logOut();
    name = "";

    askedForMap = false;
    asking = false;
    session = 0;
    lastSequence = 0;
    window = 1;
    selection.reset();
    switchReplies(true);
  }

  /** CLIENT REPLY ON and OFF, which hold for themselves too. */
  void switchReplies(boolean on) {
    repliesOff = !on;
    silent = !on;
  }

  /** CLIENT REPLY SKIP, which has no reply either. */
  void skipNextReply() {
    skipsNext = true;
    silent = true;
  }

  void nextCommand() {
    silent = repliesOff || skipsNext;
    skipsNext = false;
  }

  boolean wantsReply() {
    return !silent;
  }

  /** True for a client of Redis Cluster. Its pooled connections never ask for the map. */
  boolean isOfCluster() {
    return atSlotsPort || askedForMap;
  }

  boolean isResp2() {
    return protocol == RESP2;
  }

  Set<Topic> topics(boolean ofPatterns) {
    return ofPatterns ? patterns : channels;
  }

  boolean isSubscribed() {
    return !channels.isEmpty() || !patterns.isEmpty();
  }
}
