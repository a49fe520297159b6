package dev.troupe.zookeeper;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.RestoreResult;
import dev.troupe.zookeeper.protocol.SessionInfo;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of all that stands in the log or answers a query, which never change. */
@InternalApi
public final class ZooKeeperKryo implements KryoModule {
  public static final KryoCodec CODEC = KryoCodec.of(new ZooKeeperKryo());

  @Override
  public int firstId() {
    return 780;
  }

  @Override
  public int lastId() {
    return 859;
  }

  @Override
  public void register(KryoTable table) {
    table.add(780, Id.class);
    table.add(781, Acl.class);
    table.add(782, Request.CreateMode.class);
    table.add(783, Request.Create.class);
    table.add(784, Request.Delete.class);
    table.add(785, Request.SetData.class);
    table.add(786, Request.SetAcl.class);
    table.add(787, Request.Check.class);
    table.add(788, Request.Multi.class);
    table.add(789, Request.CloseSession.class);
    table.add(790, ZooKeeperEvent.Origin.class);
    table.add(791, ZooKeeperEvent.Limits.class);
    table.add(792, ZooKeeperEvent.Connected.class);
    table.add(793, ZooKeeperEvent.Written.class);
    table.add(794, ZooKeeperEvent.Touched.class);
    table.add(795, ZooKeeperEvent.Restored.class);
    table.add(796, SessionInfo.class);
    table.add(797, RestoreResult.class);
    table.add(798, ZooKeeperEvent.Piece.class);
    table.add(799, ZooKeeperEvent.RestoredWithRoot.class);
  }
}
