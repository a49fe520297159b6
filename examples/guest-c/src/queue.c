// A queue of lines in memory, for many clients at once. It contains no replication code.
//
//   put TEXT   appends TEXT, and answers with the queue's length
//   take       removes the oldest line, and answers with it
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { LISTENER = 3, MOST_CLIENTS = 256, LONGEST_LINE = 1024, MOST_ITEMS = 65536 };

static struct pollfd polled[1 + MOST_CLIENTS] = {{.fd = LISTENER, .events = POLLIN}};
static struct line { char text[LONGEST_LINE]; size_t length; } lines[1 + MOST_CLIENTS];
static int clients;

static char *items[MOST_ITEMS];
static unsigned long put, taken;

static void answer(int fd, const char *line) {
  if (strncmp(line, "put ", 4) == 0) {
    char *item = put - taken < MOST_ITEMS ? strdup(line + 4) : NULL;
    if (item == NULL) {
      dprintf(fd, "error: the queue is full\n");
      return;
    }
    items[put++ % MOST_ITEMS] = item;
    dprintf(fd, "length %lu\n", put - taken);
  } else if (strcmp(line, "take") != 0) {
    dprintf(fd, "error: say put TEXT, or take\n");
  } else if (put == taken) {
    dprintf(fd, "empty\n");
  } else {
    char *item = items[taken++ % MOST_ITEMS];
    dprintf(fd, "item %s\n", item);
    free(item);
  }
}

// Answers the lines that have arrived. Returns 0 if the client has left, or its line is too long.
static int serve(int fd, struct line *line) {
  char bytes[4096];
  ssize_t count = read(fd, bytes, sizeof bytes);
  for (ssize_t i = 0; i < count; i++) {
    if (bytes[i] == '\n') {
      line->text[line->length] = '\0';
      line->length = 0;
      answer(fd, line->text);
    } else if (line->length == LONGEST_LINE - 1) {
      return 0;
    } else if (bytes[i] != '\r') {
      line->text[line->length++] = bytes[i];
    }
  }
  return count > 0;
}

int main(void) {
  fprintf(stderr, "serving\n");
  while (poll(polled, 1 + clients, -1) >= 0) {
    for (int i = clients; i > 0; i--) {
      if (polled[i].revents && !serve(polled[i].fd, &lines[i])) {
        close(polled[i].fd);
        polled[i] = polled[clients];
        lines[i] = lines[clients--];
      }
    }
    if (polled[0].revents) {
      struct sockaddr_storage address;
      socklen_t length = sizeof address;
      int fd = accept(LISTENER, (struct sockaddr *)&address, &length);
      if (fd >= 0 && clients == MOST_CLIENTS) {
        close(fd);
      } else if (fd >= 0) {
        polled[++clients] = (struct pollfd){.fd = fd, .events = POLLIN};
        lines[clients].length = 0;
      }
    }
  }
  perror("poll");
  return 1;
}
