package dev.troupe.vmft.differential;

import static dev.troupe.vmft.differential.Conversation.ALL;

import java.io.IOException;

/** The life of one connection. Each has one outcome on Linux, whatever the timing. */
enum Scenario {
  SERVER_WRITES_AND_CLOSES {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("write", talk.size(6 * LARGE));
      talk.server("close");
      talk.pause();
      talk.receive(ALL);
    }
  },
  CLIENT_HALF_CLOSES {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("read", ALL);
      talk.send(talk.size(LARGE));
      talk.halfClose();
      talk.server("write", talk.size(LARGE));
      talk.server("close");
      talk.pause();
      talk.receive(ALL);
    }
  },
  SERVER_HALF_CLOSES {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("write", talk.size(LARGE));
      talk.server("shut-writing");
      talk.server("write", 1);
      talk.pause();
      talk.receive(ALL);
      talk.server("read", ALL);
      talk.send(talk.size(LARGE));
      talk.leave();
      talk.server("close");
    }
  },
  SERVER_SHUTS_READING {
    @Override
    void play(Conversation talk) throws IOException {
      accept(talk);
      talk.server("shut-reading");
      talk.server("read", ALL);
      talk.awaitServer();
      int size = talk.size(SMALL);
      talk.send(size);
      talk.server("await-input", size);
      talk.server("read", ALL);
      talk.server("close");
      talk.receive(ALL);
    }
  },
  SERVER_PEEKS {
    @Override
    void play(Conversation talk) throws IOException {
      int size = talk.size(SMALL);
      talk.server("accept");
      talk.server("peek-all", 2 * size);
      talk.send(size);
      talk.pause();
      talk.send(size);
      talk.server("read", 2 * size);
      talk.server("close");
      talk.receive(ALL);
    }
  },
  SERVER_CLOSES_WITHOUT_READING {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.send(talk.size(SMALL));
      talk.server("await-input", 1);
      talk.server("close");
      talk.receive(ALL);
    }
  },
  CLIENT_LEAVES_EARLY {
    @Override
    void play(Conversation talk) throws IOException {
      talk.send(talk.size(SMALL) + (talk.toss() ? BEYOND_WINDOW : 0));
      talk.leave();
      talk.pause();
      accept(talk);
      talk.server("read", talk.size(20));
      talk.server("write", ALL);
      talk.server("read", ALL);
      talk.server("close");
    }
  },
  CLIENT_RESETS {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      int size = talk.size(SMALL);
      talk.send(size);
      talk.server("await-input", size);
      talk.awaitServer();
      talk.reset();
      talk.server("await-hangup");
      talk.server("read-all", ALL);
      talk.server("write", 1);
      talk.server("shut-writing");
      talk.server("close");
    }
  },
  CLIENT_RESETS_BEFORE_THE_ACCEPT {
    @Override
    void play(Conversation talk) throws IOException {
      talk.send(talk.size(1000));
      talk.reset();
      talk.pause();
      accept(talk);
      talk.server("read", ALL);
      talk.server("close");
    }
  },
  CLIENT_RESETS_DURING_A_WRITE {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("write", ALL);
      talk.receive(talk.size(LARGE));
      talk.pause();
      talk.reset();
      talk.server("read", ALL);
      talk.server("close");
    }
  },
  SERVER_EXITS {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("write", talk.size(6 * LARGE));
      talk.tell("exit", 0);
      talk.pause();
      talk.receive(ALL);
    }
  },
  SERVER_CLOSES_ITS_LISTENER {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.server("close-listener");
      talk.awaitServer();
      talk.connectAnother();
      talk.server("write", talk.size(SMALL));
      talk.server("close");
      talk.server("accept");
      talk.receive(ALL);
    }
  },
  SERVER_CRASHES {
    @Override
    void play(Conversation talk) throws IOException {
      exchange(talk);
      talk.tell("crash", 0);
      talk.receive(ALL);
    }
  };

  private static final int SMALL = 8000;
  private static final int LARGE = 1 << 20;

  /** More than a gateway reads ahead, and less than the kernel takes. */
  private static final int BEYOND_WINDOW = 40_000;

  abstract void play(Conversation talk) throws IOException;

  boolean endsServer() {
    return this == SERVER_EXITS || this == SERVER_CRASHES || this == SERVER_CLOSES_ITS_LISTENER;
  }

  private static void accept(Conversation talk) throws IOException {
    talk.server("accept");
    talk.server("nonblocking", talk.toss() ? 1 : 0);
  }

  /** Accepts the client, and goes through some requests and answers. */
  private static void exchange(Conversation talk) throws IOException {
    accept(talk);
    while (talk.toss()) {
      int request = talk.size(LARGE / 4);
      int answer = talk.size(LARGE / 4);
      talk.server(talk.toss() ? "read" : "read-all", request);
      talk.server("write", answer);
      talk.send(request);
      talk.pause();
      talk.receive(answer);
    }
    talk.awaitServer();
  }
}
