package dev.troupe.app.audit;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the audit log's messages, which never change. */
final class AuditKryo implements KryoModule {

  @Override
  public int firstId() {
    return 74_975;
  }

  @Override
  public int lastId() {
    return 74_978;
  }

  @Override
  public void register(KryoTable table) {
    table.add(74_975, AuditLog.Read.class);
    table.add(74_976, AuditLog.Page.class);
  }
}
