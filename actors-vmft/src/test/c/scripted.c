// A server that builds as a guest and for Linux. Its first client sends commands, each a line
// "NAME NUMBER". The server carries them out on a second connection, and answers with the result.
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#ifdef __wasi__
static int open_listener(void) { return 3; }
#else
#include <netinet/tcp.h>
#include <signal.h>
#include <sys/prctl.h>

static int open_listener(void) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
  socklen_t length = sizeof address;
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  signal(SIGPIPE, SIG_IGN);
  prctl(PR_SET_DUMPABLE, 0);
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  if (bind(fd, (struct sockaddr *)&address, length) || listen(fd, 16)) exit(1);
  getsockname(fd, (struct sockaddr *)&address, &length);
  dprintf(1, "%d\n", ntohs(address.sin_port));
  return fd;
}
#endif

enum { PERIOD = 251 };
static unsigned char bytes[1 << 18], pattern[sizeof bytes + PERIOD];
static int listener, control, client;

static const char *outcome(long result) {
  if (result >= 0) return "ok";
  switch (errno) {
    case EBADF: return "EBADF";
    case EPIPE: return "EPIPE";
    case ECONNRESET: return "ECONNRESET";
    case ENOTCONN: return "ENOTCONN";
    default: return strerror(errno);
  }
}

static int next_client(void) {
  struct sockaddr_storage address;
  return accept(listener, (struct sockaddr *)&address, &(socklen_t){sizeof address});
}

static int await(short event) {
  struct pollfd polled = {.fd = client, .events = event};
  poll(&polled, 1, -1);
  return polled.revents;
}

static long part(long left) { return left < (long)sizeof bytes ? left : (long)sizeof bytes; }

// Until it has so many bytes, or meets the end or an error. A peek is one call.
static void receive(long wanted, int flags) {
  long done = 0, count;
  unsigned hash = 0;
  do {
    while ((count = recv(client, bytes, part(wanted - done), flags)) < 0 && errno == EAGAIN) await(POLLIN);
    for (long i = 0; i < count; i++, done++) hash = 31 * hash + bytes[i];
  } while (count > 0 && done < wanted && !(flags & MSG_PEEK));
  dprintf(control, "%ld bytes %x %s\n", done, hash, count == 0 ? "end" : outcome(count));
}

static long transmit(long wanted) {
  for (long done = 0, count; done < wanted; done += count) {
    long length = part(wanted - done);
    while ((count = write(client, pattern + done % PERIOD, length)) < 0 && errno == EAGAIN) await(POLLOUT);
    if (count < 0) return count;
  }
  return wanted;
}

static long carry_out(const char *name, long number) {
  if (!strcmp(name, "accept")) return client = next_client();
  if (!strcmp(name, "nonblocking")) return fcntl(client, F_SETFL, number ? O_NONBLOCK : 0);
  if (!strcmp(name, "write")) return transmit(number);
  if (!strcmp(name, "shut-reading")) return shutdown(client, SHUT_RD);
  if (!strcmp(name, "shut-writing")) return shutdown(client, SHUT_WR);
  if (!strcmp(name, "close")) return close(client);
  if (!strcmp(name, "close-listener")) return close(listener);
  if (!strcmp(name, "exit")) exit(number);
  if (!strcmp(name, "await-input")) {
    while (recv(client, bytes, number, MSG_PEEK) < number) usleep(2000);
  } else if (!strcmp(name, "await-hangup")) {
    while (!(await(POLLIN) & POLLHUP)) usleep(2000);
  } else {
    abort();
  }
  return 0;
}

int main(void) {
  for (size_t i = 0; i < sizeof pattern; i++) pattern[i] = i % PERIOD;
  listener = open_listener();
  control = next_client();
  FILE *commands = fdopen(control, "r");
  char name[32];
  for (long number; fscanf(commands, "%31s %ld", name, &number) == 2;) {
    if (!strcmp(name, "read")) receive(number, 0);
    else if (!strcmp(name, "read-all")) receive(number, MSG_WAITALL);
    else if (!strcmp(name, "peek-all")) receive(number, MSG_PEEK | MSG_WAITALL);
    else dprintf(control, "%s\n", outcome(carry_out(name, number)));
  }
}
