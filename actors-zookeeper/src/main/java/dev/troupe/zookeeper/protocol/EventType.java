package dev.troupe.zookeeper.protocol;

/** What a watch tells. */
public enum EventType {
  CREATED(1),
  DELETED(2),
  DATA_CHANGED(3),
  CHILDREN_CHANGED(4);

  private final int code;

  EventType(int code) {
    this.code = code;
  }

  /** Its number on the wire. */
  public int code() {
    return code;
  }
}
