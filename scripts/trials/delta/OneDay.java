import static dev.troupe.mapreduce.pipeline.Condition.*;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.*;
import java.time.LocalDate;

/** Copies some columns of one day's sales to a table of Delta Lake. */
public class OneDay implements Pipeline {
  record Sale(long id, LocalDate day) {}

  @Override
  public Output define(Inputs in) {
    return in.read(Sale.class)
        .where(Sale::day, is(LocalDate.of(2026, 12, 2)))
        .write(OutputKind.DELTA, "day");
  }
}
