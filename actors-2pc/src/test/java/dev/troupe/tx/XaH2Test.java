package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class XaH2Test extends XaContract {

  @Override
  JdbcDataSource source() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + folder.resolve("ledger") + ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1");
    source.setUser("sa");
    return source;
  }

  @Override
  boolean tells() {
    return false;
  }

  @Override
  void dropSessions() throws SQLException {
    sql("shutdown immediately");
  }

  private JdbcDataSource clerk(boolean admin) throws SQLException {
    sql(
        "create user clerk password 'clerk' "
            + (admin ? "admin" : "")
            + "; grant all on sales to clerk");
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + folder.resolve("ledger"));
    source.setUser("clerk");
    source.setPassword("clerk");
    return source;
  }

  @Test
  void aUserWithoutAdminRightsIsRefusedWithTheReasonUntilItHasThem() throws SQLException {
    Shop shop = start(clerk(false));
    assertThatThrownBy(shop.run(SALE)::join)
        .cause()
        .hasMessageContainingAll("ledger", "could not be recovered after a crash", "admin rights")
        .isInstanceOfSatisfying(
            TxException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(TxException.Reason.REFUSED));

    sql("alter user clerk admin true");
    until(() -> shop.run(SALE).handle((done, failure) -> failure == null).join());
    assertQuietWithSales(shop, 1);
  }

  @Test
  void aUserThatLosesItsAdminRightsVotesNo() throws SQLException {
    Shop shop = start(clerk(true));
    shop.run(SALE).join();
    awaitSettled(shop);
    sql("alter user clerk admin false");

    assertThatThrownBy(shop.run(SALE)::join).hasMessageContainingAll("voted No", "admin rights");
    until(() -> uncheckedSql("select count(*) from information_schema.in_doubt") == 0);
    assertQuietWithSales(shop, 1);
  }

  private int uncheckedSql(String text) {
    try {
      return sql(text);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
