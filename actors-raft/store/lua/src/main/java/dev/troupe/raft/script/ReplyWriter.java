package dev.troupe.raft.script;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Turns the result of a script into a reply, by Redis' rules. It calls no metamethod. */
final class ReplyWriter {
  private static final int MAX_ERROR = 64 << 10;

  private final Budget budget;
  private final Consumer<String> out;
  private final IntConsumer types;
  private final boolean resp3;
  private final boolean scriptResp3;
  private final Set<Table> deepTables = new HashSet<>();
  private boolean repeats;

  private ReplyWriter(
      Budget budget,
      int clientProtocol,
      int scriptProtocol,
      Consumer<String> out,
      IntConsumer types) {
    this.budget = budget;
    this.out = out;
    this.types = types;
    resp3 = clientProtocol == 3;
    scriptResp3 = scriptProtocol == 3;
  }

  static byte[] error(String message) {
    return Values.bytes(
        "-" + oneLine(message.substring(0, Math.min(message.length(), MAX_ERROR))) + "\r\n");
  }

  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }

  static byte[] reply(Object value, Budget budget, int client, int script) {
    if (budget.admitsReply == null) {
      Buffer text = new Buffer(budget);
      new ReplyWriter(budget, client, script, text::add, text::addByte).write(value, 0);
      return Values.bytes(text.toString());
    }
    // Measures first, since a growing buffer takes several times the reply's size.
    long[] size = {0};
    Consumer<String> count =
        part -> {
          budget.steps(1 + part.length() / 64);
          size[0] += part.length();
        };
    new ReplyWriter(budget, client, script, count, type -> size[0]++).write(value, 0);
    if (!budget.admitsReply.test(size[0]))
      throw new Budget.Exceeded("a reply's size with " + size[0] + " bytes");
    ByteBuffer all = ByteBuffer.allocate((int) size[0]);
    new ReplyWriter(
            Budget.unlimited(),
            client,
            script,
            part -> all.put(Values.bytes(part)),
            type -> all.put((byte) type))
        .write(value, 0);
    return all.array();
  }

  private void write(Object value, int depth) {
    if (depth > Budget.DEPTH) tooDeep();
    else if (value instanceof String text) bulk('$', text);
    else if (value instanceof Double number) number(':', Numbers.toLong(number));
    else if (value instanceof Table table) table(table, depth + 1);
    else if (value instanceof Boolean truth && scriptResp3 && resp3) line('#', truth ? "t" : "f");
    else if (value instanceof Boolean truth && (scriptResp3 || truth)) number(':', truth ? 1 : 0);
    else out.accept(resp3 ? "_\r\n" : "$-1\r\n");
  }

  /** Redis gives this error for a cycle, but takes much deeper tables. */
  private void tooDeep() {
    if (budget.raisesRefusals && !repeats)
      throw new Budget.Exceeded(Budget.DEPTH + " levels of nesting");
    line('-', "ERR reached lua stack limit");
  }

  private void table(Table table, int depth) {
    budget.steps(8);
    if (depth > Budget.DEPTH / 2 && !repeats) repeats = !deepTables.add(table);
    if (table.field("err") instanceof String text) {
      line('-', clean(text));
    } else if (table.field("ok") instanceof String text) {
      line('+', clean(text));
    } else if (table.field("double") instanceof Double number) {
      lineOrBulk(',', Numbers.general(number, 17, budget));
    } else if (table.field("big_number") instanceof String text) {
      lineOrBulk('(', clean(text));
    } else if (table.field("verbatim_string") instanceof Table verbatim
        && verbatim.field("format") instanceof String format
        && verbatim.field("string") instanceof String text) {
      if (resp3) bulk('=', (clean(format) + "   ").substring(0, 3) + ":" + text);
      else bulk('$', text);
    } else if (table.field("map") instanceof Table map) {
      keyed('%', map, 2, depth);
    } else if (table.field("set") instanceof Table set) {
      keyed('~', set, 1, depth);
    } else {
      list(table, depth);
    }
  }

  private void keyed(char type, Table table, int valuesPerKey, int depth) {
    List<Object[]> pairs = table.pairs(budget);
    if (resp3) number(type, pairs.size());
    else number('*', (long) pairs.size() * valuesPerKey);
    for (Object[] pair : pairs) {
      for (int i = 0; i < valuesPerKey; i++) write(pair[i], depth);
    }
  }

  private void list(Table table, int depth) {
    int count = 0;
    while (table.get(count + 1.0, budget) != null) count++;
    budget.steps(count);
    number('*', count);
    for (int i = 1; i <= count; i++) write(table.get((double) i, budget), depth);
  }

  private String clean(String text) {
    budget.steps(text.length() / 2);
    return oneLine(text);
  }

  private void lineOrBulk(char type, String text) {
    if (resp3) line(type, text);
    else bulk('$', text);
  }

  private void bulk(char type, String text) {
    number(type, text.length());
    out.accept(text);
    out.accept("\r\n");
  }

  private void number(char type, long number) {
    line(type, Long.toString(number));
  }

  private void line(char type, String text) {
    types.accept(type);
    out.accept(text);
    out.accept("\r\n");
  }
}
