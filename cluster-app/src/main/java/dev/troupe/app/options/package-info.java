/** The options that the commands of several systems share. */
package dev.troupe.app.options;
