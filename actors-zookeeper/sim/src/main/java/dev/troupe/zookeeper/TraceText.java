package dev.troupe.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;

/** Requests and responses as text, for traces and for comparing those that hold arrays. */
final class TraceText {
  private TraceText() {}

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  static String of(Request request) {
    if (request instanceof Request.Create create) {
      return "Create[" + create.path() + ", " + text(create.data()) + ", " + create.mode() + "]";
    } else if (request instanceof Request.SetData set) {
      return "SetData[" + set.path() + ", " + text(set.data()) + ", " + set.version() + "]";
    } else if (request instanceof Request.Multi multi) {
      return "Multi" + multi.operations().stream().map(TraceText::of).toList();
    }
    return request.toString();
  }

  static String of(Response response) {
    if (response instanceof Response.Data data) {
      return "Data[" + text(data.data()) + ", " + data.stat() + "]";
    } else if (response instanceof Response.Names names) {
      return "Names[" + names.names().stream().sorted().toList() + ", " + names.stat() + "]";
    } else if (response instanceof Response.Results all) {
      return "Results" + all.results().stream().map(TraceText::of).toList();
    }
    return response.toString();
  }
}
