package dev.troupe.raft.member;

import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.ClientMessage.Propose;

/**
 * What a member that does not lead a frame's term can say of it. A client that is told that a frame
 * was not taken relies on it for every copy of the frame, and the member may have taken one while
 * it led.
 */
public final class TakenFrames {

  /** Up to this term a former life may have led, and what it took is forgotten. */
  private long forgottenTerm;

  private long ledTerm;
  private ClientStreams streams = new ClientStreams();

  /**
   * @param recovered the state at the start of this life
   */
  TakenFrames(String self, RaftState recovered) {
    boolean votedForItself = recovered.votedFor().filter(self::equals).isPresent();
    this.forgottenTerm = votedForItself ? recovered.term() : recovered.term() - 1;
  }

  /** The member may have led up to this term on another storage. */
  void forgetUpTo(long term) {
    forgottenTerm = Math.max(forgottenTerm, term);
  }

  /** A term that it led has ended. */
  public void left(long term, ClientStreams taken) {
    ledTerm = term;
    streams = taken;
  }

  /** True if no copy of this frame was taken, nor ever will be. */
  public boolean mayRefuse(Propose frame) {
    if (frame.term() <= forgottenTerm || frame.term() < ledTerm) {
      return false;
    }
    return frame.term() > ledTerm || streams.hasNotTaken(frame);
  }
}
