package dev.troupe.craq.memcached;

import dev.troupe.net.port.BufferBudget;

/** The memory that a port's connections share. */
record Buffers(BufferBudget all, ValueBudget values) {
  Buffers(MemcachedSettings settings) {
    this(
        new BufferBudget(MemcachedSettings.SECTION, settings.maxBufferBytes()),
        new ValueBudget(settings.valueBudgetBytes()));
  }
}
