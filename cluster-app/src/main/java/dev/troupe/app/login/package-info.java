/** Reaches a cluster from another machine, with an administrator's folder or a user's login. */
package dev.troupe.app.login;
