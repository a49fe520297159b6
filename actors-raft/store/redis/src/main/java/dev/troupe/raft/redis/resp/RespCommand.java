package dev.troupe.raft.redis.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One decoded command: its arguments as parts of the receive buffer. Argument 0 is its name. Valid
 * until the next one is decoded; one object serves all commands of a connection.
 */
public final class RespCommand implements Words {

  private ByteBuf buffer;
  private int base;
  private int first;
  private int count;
  private int[] offsets = new int[4];
  private int[] lengths = new int[4];
  private String refusal;
  private boolean refusedWatch;
  private byte[] refusedScript;
  private int database;
  private boolean resp2;

  /** Starts anew; the offsets of arguments count from {@code from}. */
  void reset(ByteBuf in, int from) {
    buffer = in;
    base = from;
    first = 0;
    count = 0;
    refusal = null;
    refusedWatch = false;
    refusedScript = null;
  }

  /** The buffer has moved while the command was incomplete. */
  void rebase(ByteBuf in, int from) {
    buffer = in;
    base = from;
  }

  void add(int offset, int length) {
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * count);
      lengths = Arrays.copyOf(lengths, 2 * count);
    }
    offsets[count] = offset;
    lengths[count++] = length;
  }

  /** The command is over a limit: its bytes were thrown away, only this error is left of it. */
  void refuse(String error) {
    if (refusal == null) {
      refusal = error;
      refusedWatch = count > 0 && is(0, "watch");
      refusedScript = count > 1 && is(0, "eval") ? bytes(1) : null;
    }
    count = 0;
  }

  /** Null if the command is whole. */
  public String refusal() {
    return refusal;
  }

  /** True if the command was a WATCH, and is refused: EXEC behind it must not go on. */
  public boolean isRefusedWatch() {
    return refusedWatch;
  }

  /** The source of a refused EVAL, or null. */
  public byte[] refusedScript() {
    return refusedScript;
  }

  /** Says how its connection stands. */
  public void scope(int selected, boolean inResp2) {
    database = selected;
    resp2 = inResp2;
  }

  @Override
  public byte firstByte(int argument) {
    return buffer.getByte(base + offsets[first + argument]);
  }

  @Override
  public int database() {
    return database;
  }

  @Override
  public boolean isResp2() {
    return resp2;
  }

  /** Drops leading arguments: what follows them is a command of its own. */
  public void skip(int arguments) {
    first += arguments;
  }

  @Override
  public int count() {
    return count - first;
  }

  @Override
  public int length(int argument) {
    return lengths[first + argument];
  }

  @Override
  public void copyTo(int argument, byte[] target, int at) {
    buffer.getBytes(base + offsets[first + argument], target, at, length(argument));
  }

  public String text(int argument) {
    return buffer.toString(base + offsets[first + argument], length(argument), UTF_8);
  }

  /**
   * An argument that must be text. What is no UTF-8 is refused: replaced characters would make one
   * text of different arguments.
   */
  public String utf8(int argument, String what) throws CommandException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes(argument))).toString();
    } catch (CharacterCodingException e) {
      throw new CommandException("ERR " + what + " must be valid UTF-8");
    }
  }

  @Override
  public String excerpt(int argument) {
    int shown = Math.min(length(argument), 128);
    return buffer.toString(base + offsets[first + argument], shown, ISO_8859_1);
  }

  @Override
  public boolean is(int argument, String word) {
    if (length(argument) != word.length()) {
      return false;
    }
    int from = base + offsets[first + argument];
    for (int i = 0; i < word.length(); i++) {
      if (lower(buffer.getByte(from + i)) != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** A hash of the argument in lower case. */
  public int lowerCaseHash(int argument) {
    int from = base + offsets[first + argument];
    int hash = 0;
    for (int i = 0; i < length(argument); i++) {
      hash = 31 * hash + lower(buffer.getByte(from + i));
    }
    return hash;
  }

  @Override
  public long nowMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long random() {
    return ThreadLocalRandom.current().nextLong();
  }

  private static int lower(byte b) {
    return b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b & 0xff;
  }
}
