package dev.troupe.raft.script;

/** Builds a string, and pays before it grows. */
final class Buffer {
  private final StringBuilder text = new StringBuilder();
  private final Budget budget;

  Buffer(Budget budget) {
    this.budget = budget;
    budget.allocateString(0);
  }

  Buffer add(String part) {
    budget.steps(1);
    budget.allocate(part.length());
    budget.checkLength((long) text.length() + part.length());
    text.append(part);
    return this;
  }

  Buffer addByte(int value) {
    budget.steps(1);
    budget.checkLength(text.length() + 1L);
    text.append((char) (value & 0xff));
    return this;
  }

  Buffer addBinary(long bits, int size, boolean bigEndian) {
    for (int i = 0; i < size; i++) addByte((int) (bits >> (8 * (bigEndian ? size - 1 - i : i))));
    return this;
  }

  int length() {
    return text.length();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
