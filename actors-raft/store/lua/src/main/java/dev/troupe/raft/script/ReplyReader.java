package dev.troupe.raft.script;

import java.nio.charset.StandardCharsets;

/** Turns the reply of a command into a Lua value, by Redis' rules. */
final class ReplyReader {
  private final byte[] reply;
  private final Budget budget;
  private int at;

  ReplyReader(byte[] reply, Budget budget) {
    budget.earn(reply.length);
    budget.allocate((long) Budget.STRING_OVERHEAD + reply.length);
    this.reply = reply;
    this.budget = budget;
  }

  Object read() {
    budget.steps(8);
    int type = reply[at++];
    int end = at;
    while (reply[end] != '\r') end++;
    String line = take(end - at);
    return switch (type) {
      case '+' -> Table.of("ok", line, budget);
      case '-' -> Table.of("err", line, budget);
      case ':' -> (double) Long.parseLong(line);
      case '$' -> line.equals("-1") ? Boolean.FALSE : take(Integer.parseInt(line));
      case '*' -> line.equals("-1") ? Boolean.FALSE : list(Integer.parseInt(line));
      case '_' -> null;
      case '#' -> line.equals("t");
      case ',' -> Table.of("double", Numbers.parse(line, budget), budget);
      case '(' -> Table.of("big_number", line, budget);
      case '=' -> Table.of("verbatim_string", verbatim(take(Integer.parseInt(line))), budget);
      case '%' -> Table.of("map", keyed(Integer.parseInt(line), true), budget);
      case '~' -> Table.of("set", keyed(Integer.parseInt(line), false), budget);
      default -> throw new IllegalArgumentException("No type of RESP: " + type);
    };
  }

  private String take(int length) {
    String text = new String(reply, at, length, StandardCharsets.ISO_8859_1);
    at += length + 2;
    return text;
  }

  private Table list(int count) {
    Table table = new Table(budget);
    for (int i = 1; i <= count; i++) table.set((double) i, read(), budget);
    return table;
  }

  private Table keyed(int count, boolean withValues) {
    Table table = new Table(budget);
    for (int i = 0; i < count; i++) table.set(read(), withValues ? read() : Boolean.TRUE, budget);
    return table;
  }

  private Table verbatim(String text) {
    Table table = Table.of("format", text.substring(0, 3), budget);
    table.set("string", text.substring(4), budget);
    return table;
  }
}
