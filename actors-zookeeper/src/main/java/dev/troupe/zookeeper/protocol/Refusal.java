package dev.troupe.zookeeper.protocol;

/** A rule refuses a request. It is an ordinary answer, so it has no stack trace. */
public final class Refusal extends Exception {
  private final ErrorCode code;

  public Refusal(ErrorCode code) {
    super(code.name(), null, false, false);
    this.code = code;
  }

  public static void unless(boolean holds, ErrorCode otherwise) throws Refusal {
    if (!holds) {
      throw new Refusal(otherwise);
    }
  }

  public Response.Failed response() {
    return new Response.Failed(code);
  }
}
