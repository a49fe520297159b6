package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.engine.Variables;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the sessions' messages, which never change. */
public final class SqlKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_540;
  }

  @Override
  public int lastId() {
    return 70_599;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_540, SqlColumn.class);
    table.add(70_541, SqlDescription.class);
    table.add(70_542, SqlResult.class);
    table.add(70_543, SqlException.Reason.class);
    table.add(70_544, Query.class);
    table.add(70_545, Variables.class);
    table.add(70_546, Context.class);
    table.add(70_547, Context.Phase.class);
    table.add(70_548, Call.class);
    table.add(70_549, Call.Op.class);
    table.add(70_550, ReadSet.class);
    table.add(70_551, ReadSet.Read.class);
    table.add(70_552, Outcome.Done.class);
    table.add(70_553, Outcome.Failure.class);
    table.add(70_554, Outcome.NotNow.class);
    table.add(70_555, Outcome.Lost.class);
    table.add(70_556, SqlMessage.Open.class);
    table.add(70_557, SqlMessage.Opened.class);
    table.add(70_558, SqlMessage.Request.class);
    table.add(70_559, SqlMessage.Received.class);
    table.add(70_560, SqlMessage.Fetch.class);
    table.add(70_561, SqlMessage.Reply.class);
    table.add(70_562, SqlMessage.Alive.class);
    table.add(70_563, SqlMessage.Close.class);
    table.add(70_564, SqlMessage.Gone.class);
    table.add(70_565, SqlMessage.Piece.class);
  }
}
