/* Loaded into a node before the C library (LD_PRELOAD): resolves names from the file TEST_HOSTS,
 * whose lines are "ADDRESS NAME", and never asks a name server. A lookup blocks for as long as the
 * name's address is "slow". */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
    __typeof__(getaddrinfo) *real = dlsym(RTLD_NEXT, "getaddrinfo");
    struct addrinfo numeric = {.ai_flags = AI_NUMERICHOST, .ai_socktype = hints->ai_socktype};
    struct addrinfo **end = result;
    *result = NULL;
    for (int is_slow = 1; is_slow;) {
        char address[64], host[256];
        FILE *file = fopen(getenv("TEST_HOSTS"), "re");
        if (!file) return EAI_SYSTEM;
        is_slow = 0;
        while (fscanf(file, "%63s %255s", address, host) == 2) {
            if (strcmp(host, name) != 0) continue;
            if (strcmp(address, "slow") == 0) is_slow = 1;
            else if (real(address, service, &numeric, end) == 0) end = &(*end)->ai_next;
        }
        fclose(file);
        if (is_slow) poll(NULL, 0, 20);
    }
    return *result ? 0 : EAI_NONAME;
}
