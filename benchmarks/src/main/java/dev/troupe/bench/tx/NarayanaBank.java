package dev.troupe.bench.tx;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.XAConnection;

/**
 * The two servers of PostgreSQL under Narayana, with its default log: a synced file for each
 * decision. A teller keeps its two connections, so no pool costs anything.
 */
final class NarayanaBank implements Bank {
  private final PostgresBank postgres;
  private final TransactionManager manager;

  NarayanaBank(Path folder, PostgresBank postgres) {
    this.postgres = postgres;
    BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
        .setObjectStoreDir(folder.toString());
    BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, "communicationStore")
        .setObjectStoreDir(folder.toString());
    // It would listen for a recovery manager in another process.
    arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
    this.manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
  }

  @Override
  public Teller teller(int number) throws SQLException {
    XAConnection first = XaBank.source(postgres, 0).getXAConnection();
    XAConnection second = XaBank.source(postgres, 1).getXAConnection();
    Connection debit = first.getConnection();
    Connection credit = second.getConnection();
    return new Teller() {
      @Override
      public void transfer(int from, int to) throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(first.getXAResource());
        XaBank.add(debit, from, -1);
        manager.getTransaction().enlistResource(second.getXAResource());
        XaBank.add(credit, to, 1);
        manager.commit();
      }

      @Override
      public void close() throws SQLException {
        first.close();
        second.close();
      }
    };
  }

  @Override
  public long total(int side) throws SQLException {
    return postgres.total(side);
  }

  @Override
  public List<ProcessHandle> processes() {
    return postgres.processes();
  }
}
