package dev.troupe.bench.tables;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Generates four tables with the cardinalities, domains and correlations of TPC-H (§4.2). They lack
 * the texts that none of our queries reads: all comments but the customer's, the clerk, the order's
 * priority, and the instructions and mode of shipping.
 *
 * <p>Each order and each customer has a seed of its own, so the size alone decides the bytes.
 */
public final class TpchTables {

  /** With fewer, a query on a sixteenth of them might select no row. */
  public static final int MIN_LINE_ITEMS = 20_000;

  private static final int MEAN_ITEMS_PER_ORDER = 4;
  private static final int ORDERS_PER_CUSTOMER = 10;

  private TpchTables() {}

  /** Makes the folders lineitem, of about so many rows, orders, customer and nation. */
  public static void write(Path folder, long lineItems) throws IOException {
    long orders = lineItems / MEAN_ITEMS_PER_ORDER;
    long customers = orders / ORDERS_PER_CUSTOMER;
    new TpchOrders(orders, customers).write(folder);
    TpchCustomers.write(folder, customers);
  }
}
