package com.example.wallet;

import java.util.concurrent.CompletableFuture;

/** A node's wallet as a test sees it, whichever version of the {@link Rules} it runs. */
public interface Wallet {
  long FIRST_CENTS = 1_000_000;

  /** It has no serializer. */
  final class InsufficientFunds extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long missing;

    public InsufficientFunds(long missing) {
      super(missing + " cents are missing");
      this.missing = missing;
    }

    public long missing() {
      return missing;
    }
  }

  CompletableFuture<?> transfer(String from, String to, long cents);

  /** Only the second version has it. */
  CompletableFuture<?> reserve(String account, long cents);

  long balance(String account);

  /** Gives the till's new sum. */
  CompletableFuture<Long> charge(long cents, long discount);
}
