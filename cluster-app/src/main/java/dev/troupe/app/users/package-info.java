/**
 * The cluster's list of users.
 *
 * <p>The list is the state of a Raft group on all voters ({@code UserMachine}), which the first
 * user founds. Each node keeps a copy in its own journal, so that logins need no majority. Its
 * actor has these states:
 *
 * <pre>
 * recovering ─► unknown ─► without users      UserDiscovery
 *      └───────────┴─────────────┴─► following    UserFollower
 * </pre>
 *
 * <p>A node without users sends nothing, and trusts its journal at the next start. So the first
 * user is added only after every node has stored that it follows ({@code UserChanger}).
 */
package dev.troupe.app.users;
