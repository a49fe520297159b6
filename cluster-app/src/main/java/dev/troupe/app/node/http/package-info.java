/** A node's HTTP ports, their routes, and its page. Begin at {@code NodeHttp}. */
package dev.troupe.app.node.http;
