package dev.troupe.raft.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** Steps through a reply in version 3 of the protocol, from one element to the next. */
@InternalApi
public final class ReplyWalk {

  private final byte[] reply;
  private int at;

  public ReplyWalk(byte[] reply) {
    this.reply = reply;
  }

  /** The elements of an array. */
  public static List<byte[]> elements(byte[] array) {
    ReplyWalk walk = new ReplyWalk(array);
    List<byte[]> elements = new ArrayList<>();
    for (long left = walk.step(); left > 0; left--) {
      int from = walk.at;
      walk.skip();
      elements.add(Arrays.copyOfRange(array, from, walk.at));
    }
    return elements;
  }

  /** The bytes of a bulk string. */
  public static byte[] text(byte[] bulk) {
    return texts(bulk).get(0);
  }

  /** The bulk strings and doubles in a reply, at any depth. */
  public static List<byte[]> texts(byte[] reply) {
    List<byte[]> texts = new ArrayList<>();
    for (ReplyWalk walk = new ReplyWalk(reply); !walk.isAtEnd(); ) {
      int from = walk.at;
      int length = (int) walk.step();
      int end = walk.at - 2;
      if (reply[from] == '$' || reply[from] == ',') {
        texts.add(Arrays.copyOfRange(reply, reply[from] == '$' ? end - length : from + 1, end));
      }
    }
    return texts;
  }

  public int position() {
    return at;
  }

  boolean isAtEnd() {
    return at >= reply.length;
  }

  /** What the next element is. */
  byte type() {
    return reply[at];
  }

  /** Goes past one element, of an aggregate only past its head; returns the number in its head. */
  public long step() {
    byte type = reply[at++];
    long number = 0;
    boolean isNull = type == '*' && reply[at] == '-';
    while (reply[at] != '\r') {
      number = number * 10 + reply[at++] - '0';
    }
    at += 2;
    if (type == '$' || type == '=') {
      at += (int) number + 2;
    }
    return isNull ? 0 : number;
  }

  /** Goes past one element with all that is in it. */
  public void skip() {
    for (long left = 1; left > 0; left--) {
      byte type = type();
      long number = step();
      if (type == '*' || type == '~') {
        left += number;
      } else if (type == '%') {
        left += 2 * number;
      }
    }
  }
}
