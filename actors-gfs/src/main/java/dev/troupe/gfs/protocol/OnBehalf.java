package dev.troupe.gfs.protocol;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Requests;
import dev.troupe.gfs.Requester;
import dev.troupe.net.Address;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A request with its user, inside a client or the master. It travels as a part of {@link Requests},
 * which a master that knows no users can still read.
 */
public record OnBehalf(Requester by, MasterRequest request) implements GfsMessage.FurtherRequest {

  /** The request itself if it is nobody's. */
  public static MasterRequest of(Requester by, MasterRequest request) {
    return by.equals(Requester.NONE) ? request : new OnBehalf(by, request);
  }

  /** Gives any request this form. */
  public static OnBehalf opened(MasterRequest request) {
    return request instanceof OnBehalf known ? known : new OnBehalf(Requester.NONE, request);
  }

  /** The one message in which these travel. */
  public static GfsMessage.ToMaster bundled(List<MasterRequest> all) {
    if (all.stream().noneMatch(OnBehalf.class::isInstance)) {
      return all.size() == 1 ? all.get(0) : new Requests(all, List.of());
    }
    List<OnBehalf> opened = all.stream().map(OnBehalf::opened).toList();
    return new Requests(
        opened.stream().map(OnBehalf::request).toList(),
        opened.stream().map(OnBehalf::by).toList());
  }

  /** Undoes {@link #bundled}. */
  public static List<MasterRequest> in(Requests bundle) {
    return bundle.requesters().isEmpty()
        ? bundle.all()
        : IntStream.range(0, bundle.all().size())
            .mapToObj(i -> of(bundle.requesters().get(i), bundle.all().get(i)))
            .toList();
  }

  @Override
  public Address replyTo() {
    return request.replyTo();
  }

  @Override
  public long id() {
    return request.id();
  }
}
