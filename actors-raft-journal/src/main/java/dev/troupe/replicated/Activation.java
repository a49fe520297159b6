package dev.troupe.replicated;

/** One run of a singleton, on one node. Any thread may call. */
public interface Activation {

  /**
   * Greater than that of every earlier run. The group's journal checks it by itself. Send it with
   * all that the singleton tells others, and let them refuse a token below the highest that they
   * have seen.
   */
  long token();

  /**
   * Runs the action once the group has confirmed, after this call, that no later run has begun. For
   * requests that do not come by a {@link SingletonProxy}. Actions run in order and must not block.
   * An action is dropped if the group does not confirm, or too many wait.
   */
  void whenConfirmed(Runnable action);
}
