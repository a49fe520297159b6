package dev.troupe.bench.tables;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Generates the tables customer and nation, by the rules of §4.2.3. */
final class TpchCustomers {
  private static final int CUSTOMERS_PER_FILE = 250_000;
  private static final int DIGITS_OF_NAME = 9;

  private static final List<String> SEGMENTS =
      List.of("AUTOMOBILE", "BUILDING", "FURNITURE", "MACHINERY", "HOUSEHOLD");

  /** By key, each after the key of its region. */
  private static final List<String> NATIONS =
      List.of(
          """
          0ALGERIA,1ARGENTINA,1BRAZIL,1CANADA,4EGYPT,0ETHIOPIA,3FRANCE,3GERMANY,2INDIA,2INDONESIA,\
          4IRAN,4IRAQ,2JAPAN,4JORDAN,0KENYA,0MOROCCO,0MOZAMBIQUE,1PERU,2CHINA,3ROMANIA,\
          4SAUDI ARABIA,2VIETNAM,3RUSSIA,3UNITED KINGDOM,1UNITED STATES\
          """
              .split(","));

  private static final String LETTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789, ";

  /** Comments have the specification's lengths, but not its grammar. */
  private static final List<String> WORDS =
      List.of(
          """
          asks calls pays orders returns prefers expects disputes early late often seldom twice \
          always small large fragile heavy urgent monthly parcels invoices samples refunds crates \
          reminders before after without beside during and\
          """
              .split(" "));

  private static final List<Column> CUSTOMER =
      List.of(
          Column.of("c_custkey", Kind.LONG),
          Column.of("c_name", Kind.STRING),
          Column.of("c_address", Kind.STRING),
          Column.of("c_nationkey", Kind.INT),
          Column.of("c_phone", Kind.STRING),
          Column.decimal("c_acctbal", 15, 2),
          Column.of("c_mktsegment", Kind.STRING),
          Column.of("c_comment", Kind.STRING));
  private static final List<Column> NATION =
      List.of(
          Column.of("n_nationkey", Kind.INT),
          Column.of("n_name", Kind.STRING),
          Column.of("n_regionkey", Kind.INT));

  private TpchCustomers() {}

  static void write(Path folder, long customers) throws IOException {
    ParquetFiles.write(
        folder.resolve("customer"),
        CUSTOMER,
        customers,
        CUSTOMERS_PER_FILE,
        number -> customer(number + 1));
    try (RowWriter out = ParquetFiles.writer(folder.resolve("nation"), 0, NATION)) {
      for (int key = 0; key < NATIONS.size(); key++) {
        String nation = NATIONS.get(key);
        out.write(new Object[] {key, nation.substring(1), nation.charAt(0) - '0'});
      }
    }
  }

  private static Object[] customer(long key) {
    // Orders have the seeds from 0 up.
    SplittableRandom random = new SplittableRandom(-key);
    String digits = Long.toString(key);
    int nation = random.nextInt(NATIONS.size());
    return new Object[] {
      key,
      "Customer#" + "0".repeat(DIGITS_OF_NAME - digits.length()) + digits,
      address(random),
      nation,
      phone(random, nation),
      BigDecimal.valueOf(random.nextInt(-99_999, 1_000_000), 2),
      SEGMENTS.get(random.nextInt(SEGMENTS.size())),
      comment(random)
    };
  }

  private static String address(SplittableRandom random) {
    char[] letters = new char[random.nextInt(10, 41)];
    for (int i = 0; i < letters.length; i++) {
      letters[i] = LETTERS.charAt(random.nextInt(LETTERS.length()));
    }
    return new String(letters);
  }

  private static String phone(SplittableRandom random, int nation) {
    String exchange = random.nextInt(100, 1_000) + "-" + random.nextInt(100, 1_000);
    return (nation + 10) + "-" + exchange + "-" + random.nextInt(1_000, 10_000);
  }

  private static String comment(SplittableRandom random) {
    int length = random.nextInt(29, 117);
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      text.append(WORDS.get(random.nextInt(WORDS.size()))).append(' ');
    }
    return text.substring(0, length);
  }
}
