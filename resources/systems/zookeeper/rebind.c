// ZooKeeper tells its peers the port that it binds. So it is given the proxy's port, and this library, which the adapter
// preloads, binds the node's own port in its place. REBIND lists the pairs: "advertised:own,advertised:own".
// It suits other systems with one address for both, unless they bypass the C library, as Go programs do.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum side { ADVERTISED, OWN };

// If the address has the port on that side of a pair, it gets the port on the other.
static void translate(struct sockaddr *address, socklen_t length, enum side from) {
  if (length < sizeof(struct sockaddr_in) || (address->sa_family != AF_INET && address->sa_family != AF_INET6)) return;
  // Both families have the port at the same offset.
  in_port_t *port = &((struct sockaddr_in *)address)->sin_port;
  int pair[2], read;
  for (const char *rest = getenv("REBIND"); rest && sscanf(rest, "%d:%d%n", &pair[ADVERTISED], &pair[OWN], &read) == 2;) {
    if (ntohs(*port) == pair[from]) {
      *port = htons(pair[from == OWN ? ADVERTISED : OWN]);
      return;
    }
    rest += read + (rest[read] == ',');
  }
}

int bind(int fd, const struct sockaddr *address, socklen_t length) {
  int (*next)(int, const struct sockaddr *, socklen_t) = dlsym(RTLD_NEXT, "bind");
  struct sockaddr_storage copy;
  if (address == NULL || length > sizeof copy) return next(fd, address, length);
  memcpy(&copy, address, length);
  translate((struct sockaddr *)&copy, length, ADVERTISED);
  return next(fd, (struct sockaddr *)&copy, length);
}

int getsockname(int fd, struct sockaddr *address, socklen_t *length) {
  int (*next)(int, struct sockaddr *, socklen_t *) = dlsym(RTLD_NEXT, "getsockname");
  socklen_t room = length == NULL ? 0 : *length;
  int result = next(fd, address, length);
  if (result == 0) translate(address, room < *length ? room : *length, OWN);
  return result;
}
