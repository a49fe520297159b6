package dev.troupe.app.node;

import dev.troupe.app.spec.ServiceSpec;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** A service whose class has a {@link ServiceSpec}. */
@InternalApi
public interface DeclaredService extends NodeService {

  @Override
  default String name() {
    return spec().role();
  }

  @Override
  default boolean isUsual() {
    return spec().onDemand().isEmpty();
  }

  @Override
  default Set<String> needs() {
    return Set.of(spec().needs());
  }

  private ServiceSpec spec() {
    return getClass().getAnnotation(ServiceSpec.class);
  }
}
