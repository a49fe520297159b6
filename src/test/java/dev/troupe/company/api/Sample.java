package dev.troupe.company.api;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** An API with one leak, on which {@code ApiTest} tries its rules. */
public interface Sample {
  interface Part {
    List<Secret> leaks();

    @InternalApi
    Secret isMarked();
  }

  @InternalApi
  interface Secret {}
}
