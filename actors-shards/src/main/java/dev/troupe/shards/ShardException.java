package dev.troupe.shards;

/** An operator's request was refused, or has no answer. */
public final class ShardException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean refused;

  public ShardException(String why, boolean refused) {
    super(why);
    this.refused = refused;
  }

  /** False if a group did not answer: the request may have taken effect, and can be repeated. */
  public boolean isRefused() {
    return refused;
  }
}
