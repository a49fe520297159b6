package dev.troupe.raft.kv.value;

/** A hash. */
public final class HashValue extends Unordered {
  public static final HashValue EMPTY = new HashValue(Tree.BY_NAME, 0, 0);

  HashValue(Tree tree, long bytes, long nextPlace) {
    super(tree, bytes, nextPlace);
  }

  @Override
  public ValueType type() {
    return ValueType.HASH;
  }

  @Override
  HashValue create(Tree elements, long bytes, long next) {
    return new HashValue(elements, bytes, next);
  }
}
