package dev.troupe.raft;

import java.util.Map;

/** {@link Raft#whenServing} has waited in vain. The message says what the group needs. */
public final class NotServingException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  NotServingException(CallFailure failure, RaftStatus status) {
    super(
        "group %s does not serve on %s (%s): %s"
            .formatted(
                status.group(),
                status.member(),
                status.loading().isPresent() ? "LOADING" : failure,
                advice(failure, status)));
  }

  private static String advice(CallFailure failure, RaftStatus status) {
    if (status.role() == RaftStatus.RoleName.STOPPED) {
      return "the member has stopped for good; its log and RaftNotice.Stopped give the reason";
    }
    if (status.loading().isPresent()) {
      return "the member is still loading: " + status.loading().get();
    }
    if (failure == CallFailure.BUSY) {
      return "too many calls are waiting";
    }
    if (status.obstacle().isPresent()) {
      return status.obstacle().get();
    }
    Map<String, String> voters = status.configuration().voters();
    if (voters.isEmpty()) {
      return "the member has not read its disk yet, or waits to be added to the group";
    }
    if (status.leader().isPresent()) {
      return "the leader " + status.leader().get() + " has not answered in time";
    }
    return "%s of the voters %s must run and reach each other"
        .formatted(voters.size() / 2 + 1, voters);
  }
}
