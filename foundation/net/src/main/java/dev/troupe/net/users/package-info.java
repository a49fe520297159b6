/**
 * The cluster's users, as the client ports see them. A port asks {@link dev.troupe.net.users.Users}
 * for a {@link dev.troupe.net.users.Login}, and asks that before each request.
 */
package dev.troupe.net.users;
