package dev.troupe.mapreduce;

/** What must hold of simulated jobs. */
final class Rule {

  static final String SAME_OUTPUT = "a job's output is that of the sequential run, byte for byte";
  static final String PUBLISHED_ONCE = "an output folder appears once, whole, and never changes";
  static final String COUNTED_ONCE = "each task of a job is counted once";
  static final String TRUE_STATUS = "what an owner hears of a job is so, and stays so";
  static final String ACCEPTED = "a good job is accepted, and not forgotten";
  static final String OWN_TRACE = "a job that fails does so by its own code, and says where";
  static final String SLOTS = "a worker runs no more tasks than it has slots";
  static final String IN_PLACE = "a reduce task reads its own node's map output where it is";
  static final String WHOLE_COMMIT = "a table changes only by all that one run has written";
  static final String EFFECT_ONCE = "a run, and all runs with one key, take effect once";
  static final String ONE_VERSION = "a reader of a table sees it as it was at one moment";
  static final String CHAIN_ENDS = "a chain ends with its whole output, or is killed and has none";
  static final String ONE_DRIVER = "a driver that has a successor is refused everything";
  static final String STEP_ONCE = "a finished step of a chain does not run again";

  private Rule() {}
}
