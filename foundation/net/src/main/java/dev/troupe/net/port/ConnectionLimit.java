package dev.troupe.net.port;

import dev.troupe.net.tls.Complaints;
import dev.troupe.net.users.Shares;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;

/** Counts a port's connections against its limit, whichever library has the sockets. */
public final class ConnectionLimit {
  private final Complaints complaints = new Complaints();
  private final String setting;
  private final int max;
  private final Semaphore free;
  private final Shares shares;

  public ConnectionLimit(String setting, int max) {
    this.setting = setting;
    this.max = max;
    this.free = new Semaphore(max);
    this.shares = new Shares(max, "connections (" + setting + ")");
  }

  /** Counts the connections that have logged in, by their users. */
  public Shares shares() {
    return shares;
  }

  /** Whether more than half are open. */
  public boolean isCrowded() {
    return open() > max / 2;
  }

  /** Counts a new connection, or returns false if the port is full. */
  public boolean enter() {
    boolean entered = free.tryAcquire();
    if (open() == max && complaints.may("full")) {
      LoggerFactory.getLogger(ConnectionLimit.class).warn("a port is full: {} is {}", setting, max);
    }
    return entered;
  }

  public void leave() {
    free.release();
  }

  public int open() {
    return max - free.availablePermits();
  }
}
