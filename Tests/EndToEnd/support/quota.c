/* Loaded into a node (LD_PRELOAD): limits the space below TEST_QUOTA_DIRECTORY to the number of
 * bytes in the file TEST_QUOTA_FILE. As with a user's quota, statvfs does not show the limit. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static __thread long long used;

static int count(const char *path, const struct stat *status, int type, struct FTW *place) {
    if (type == FTW_F) used += status->st_blocks * 512;
    return 0;
}

/* Whether the file may not grow to this length. */
static int exceeds(int file, off_t length) {
    const char *directory = getenv("TEST_QUOTA_DIRECTORY");
    char link[64], path[4096] = "";
    struct stat status;
    long long limit;
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (readlink(link, path, sizeof path - 1) < 0) return 0;
    if (strncmp(path, directory, strlen(directory)) != 0) return 0;
    if (fstat(file, &status) != 0 || length <= status.st_size) return 0;
    /* The lock's process ID is rewritten within its block. */
    if (strcmp(strrchr(path, '/'), "/lock") == 0) return 0;
    FILE *setting = fopen(getenv("TEST_QUOTA_FILE"), "re");
    if (!setting) return 0;
    if (fscanf(setting, "%lld", &limit) != 1) abort();
    fclose(setting);
    used = 0;
    nftw(directory, count, 8, FTW_PHYS);
    return used + length - status.st_size > limit;
}

ssize_t pwrite64(int file, const void *bytes, size_t size, off_t offset) {
    ssize_t (*real)(int, const void *, size_t, off_t) = dlsym(RTLD_NEXT, "pwrite64");
    if (!exceeds(file, offset + size)) return real(file, bytes, size, offset);
    errno = EDQUOT;
    return -1;
}

ssize_t pwrite(int file, const void *bytes, size_t size, off_t offset) {
    return pwrite64(file, bytes, size, offset);
}

int posix_fallocate(int file, off_t offset, off_t size) {
    int (*real)(int, off_t, off_t) = dlsym(RTLD_NEXT, "posix_fallocate");
    return exceeds(file, offset + size) ? EDQUOT : real(file, offset, size);
}
