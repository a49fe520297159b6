package dev.troupe.gfs.objects;

/** A call of {@link ObjectStore} was declined, and has changed nothing. */
public final class ObjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ObjectProblem problem;

  /** Has no stack trace, since a missing key is an everyday answer. */
  ObjectException(ObjectProblem problem, String text) {
    super(text, null, false, false);
    this.problem = problem;
  }

  /** The reason, for programs. */
  public ObjectProblem problem() {
    return problem;
  }
}
