package dev.troupe.replicated;

import dev.troupe.kryo.KryoMessage;

/** The messages between nodes that bypass the group's log, by a {@code Transport}. */
sealed interface NodeMessage extends KryoMessage {

  /** A node without a member asks the group by way of a member's node. */
  record Forward(String from, long id, boolean query, byte[] request) implements NodeMessage {}

  /** One of the parts of the group's answer. */
  record Forwarded(long id, int part, int parts, byte[] bytes)
      implements NodeMessage, ForwardingClient.Command {}

  record NotForwarded(long id, String failure) implements NodeMessage, ForwardingClient.Command {}

  /** A proxy asks whether the singleton runs on this node. */
  record Ping(String from) implements NodeMessage, SingletonHost.Command {}

  record Pong(String address, long token) implements NodeMessage, ProxyActor.Command {}

  /** A message for the singleton. */
  record Deliver(String from, long id, byte[] message)
      implements NodeMessage, SingletonHost.Command {}

  record Delivered(long id, long token) implements NodeMessage, ProxyActor.Command {}

  /** The singleton has not got the message, and never will. */
  record NotDelivered(long id) implements NodeMessage, ProxyActor.Command {}
}
