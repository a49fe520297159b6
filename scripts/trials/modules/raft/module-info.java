open module com.example {
  requires dev.troupe.raft;
}
