open module com.example {
  requires dev.troupe.cluster;
  requires dev.troupe.frangipani.cluster;
  requires dev.troupe.gfs.cluster;
  requires dev.troupe.mapreduce.cluster;
  requires dev.troupe.raft;
  requires dev.troupe.tx;
}
