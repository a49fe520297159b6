package dev.troupe.raft.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A stock that never falls below zero. A command is a change, such as "-2"; a reply is the stock.
 */
class StockMachine implements StateMachine {
  int stock;

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    stock = Math.max(0, stock + Integer.parseInt(new String(command, UTF_8)));
    return reply();
  }

  @Override
  public byte[] query(byte[] query) {
    return reply();
  }

  private byte[] reply() {
    return Integer.toString(stock).getBytes(UTF_8);
  }

  @Override
  public Capture capture() {
    int held = stock;
    return out -> new DataOutputStream(out).writeInt(held);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    stock = new DataInputStream(in).readInt();
  }
}
