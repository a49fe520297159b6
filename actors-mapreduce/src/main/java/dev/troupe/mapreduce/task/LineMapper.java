package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.input.Lines;
import org.apache.pekko.annotation.InternalApi;

/** A mapper that takes lines of text as their bytes, whether or not those are valid UTF-8. */
@InternalApi
public interface LineMapper {

  /** Called for each line, in place of {@code Mapper.map}. */
  void map(Lines line) throws InterruptedException;
}
