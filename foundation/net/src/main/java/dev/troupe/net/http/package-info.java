/** Client ports on Pekko HTTP; begin at {@link dev.troupe.net.http.HttpPort}. */
package dev.troupe.net.http;
