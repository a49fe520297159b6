package dev.troupe.company.stored;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.jobs.WordCount;
import java.util.Map;

/** Counts words three times over. The second step waits as {@link HeldCount} does. */
public final class HeldChain implements Chain {
  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    Steps.Step first = steps.run(new WordCount(), steps.inputs(), Map.of());
    Steps.Step second = steps.run(new HeldCount(), first);
    return steps.run(new WordCount(), second);
  }
}
