/** What a backup costs a guest of VM FT, and for how long a takeover holds its clients up. */
package dev.troupe.bench.vm;
