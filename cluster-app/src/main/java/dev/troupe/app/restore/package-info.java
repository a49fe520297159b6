/** The steps by which a restore tells the cluster how far it has come. */
package dev.troupe.app.restore;
