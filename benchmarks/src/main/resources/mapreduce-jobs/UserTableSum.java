import dev.troupe.mapreduce.api.*;
import dev.troupe.mapreduce.jobs.DecimalSum;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Each shop's revenue since a day. */
public class UserTableSum implements Job, Mapper<Long, UserTableSum.Sale, String, BigDecimal> {
  private static final LocalDate FROM = LocalDate.of(2025, 7, 1);

  record Sale(String shop, BigDecimal total, LocalDate day) {}

  @Override
  public void define(JobBuilder job) {
    job.mapper(UserTableSum.class).combiner(DecimalSum.class).reducer(DecimalSum.class);
    job.output(OutputKind.PARQUET);
  }

  @Override
  public void map(Long row, Sale sale, Context<String, BigDecimal> context) {
    if (!sale.day().isBefore(FROM)) {
      context.emit(sale.shop(), sale.total());
    }
  }
}
