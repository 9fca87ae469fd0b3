/* Loaded into a node before the C library (LD_PRELOAD): makes its disk slow, hung or failing, kills
 * it at a sync, or moves its clocks, as a control file says.
 *
 * The file, named by STORM_CONTROL, is mapped and holds `struct control`; the storm writes to it
 * while the node runs. STORM_WALL_SECONDS moves the wall clock by a further, fixed amount. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define SECOND INT64_C(1000000000)
/* A thread in a timed wait notices skipped time after at most this long. */
#define LONGEST_WAIT (SECOND / 20)
/* A hung sync checks this often whether the disk has been healed. */
#define HANG_POLL (SECOND / 100)
/* A deadline after the year 2001 is on the wall clock: no machine has been up that long. */
#define FIRST_WALL_SECOND 1000000000

struct control {
    volatile int64_t fatal_sync;        /* the sync of this number is a kill -9 instead */
    volatile int64_t sync_delay_us;     /* each sync takes this much longer */
    volatile int64_t sync_errors;       /* so many of the next syncs fail with EIO */
    volatile int64_t syncs;             /* counted here: the storm sees that the shim works */
    volatile int64_t wall_error_ns;     /* added to the wall clock */
    volatile int64_t skipped_ns;        /* added to the wall clock and the monotonic clock */
    volatile int64_t hurried_ns;        /* added to the monotonic clock */
    volatile int64_t ended_syncs;       /* the number of `syncs` that have returned */
    volatile int64_t is_hanging;        /* syncs wait for as long as this is set */
};

static int kernel_clock(clockid_t clock, struct timespec *time) {
    return syscall(SYS_clock_gettime, clock, time);
}

static struct control nothing;
static struct control *control = &nothing;
static int64_t fixed_wall_ns;
static int (*real_fsync)(int);
static int (*real_fdatasync)(int);
/* Other libraries' constructors may read the clock before `begin` has run. */
static int (*real_clock)(clockid_t, struct timespec *) = kernel_clock;

__attribute__((constructor)) static void begin(void) {
    const char *path = getenv("STORM_CONTROL"), *wall = getenv("STORM_WALL_SECONDS");
    real_fsync = dlsym(RTLD_NEXT, "fsync");
    real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
    real_clock = dlsym(RTLD_NEXT, "clock_gettime");
    if (wall) fixed_wall_ns = atoll(wall) * SECOND;
    if (!path) return;
    int file = open(path, O_RDWR | O_CLOEXEC);
    if (file < 0) abort();
    void *map = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    if (map == MAP_FAILED) abort();
    control = map;
    /* The previous process may have been killed during a sync. */
    control->ended_syncs = control->syncs;
}

static int sync_with(int (*real)(int), int file) {
    int64_t delay = control->sync_delay_us;
    int64_t number = __atomic_add_fetch(&control->syncs, 1, __ATOMIC_RELAXED);
    if (number == control->fatal_sync) raise(SIGKILL);
    if (delay > 0) {
        struct timespec rest = {delay / 1000000, delay % 1000000 * 1000};
        while (nanosleep(&rest, &rest) != 0 && errno == EINTR) {}
    }
    while (control->is_hanging) nanosleep(&(struct timespec){0, HANG_POLL}, NULL);
    if (control->sync_errors > 0) {
        if (__atomic_sub_fetch(&control->sync_errors, 1, __ATOMIC_RELAXED) >= 0) {
            errno = EIO;
            return -1;
        }
    }
    return real(file);
}

static int count_end(int result) {
    __atomic_add_fetch(&control->ended_syncs, 1, __ATOMIC_RELAXED);
    return result;
}

int fsync(int file) {
    return count_end(sync_with(real_fsync, file));
}

int fdatasync(int file) {
    return count_end(sync_with(real_fdatasync, file));
}

static int64_t offset_of(clockid_t clock) {
    switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
        return fixed_wall_ns + control->wall_error_ns + control->skipped_ns;
    case CLOCK_MONOTONIC:
        return control->skipped_ns + control->hurried_ns;
    default:
        return 0;
    }
}

static struct timespec moved(struct timespec time, int64_t nanoseconds) {
    int64_t fraction = time.tv_nsec + nanoseconds % SECOND + SECOND;
    time.tv_sec += nanoseconds / SECOND + fraction / SECOND - 1;
    time.tv_nsec = fraction % SECOND;
    return time;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = real_clock(clock, time);
    if (result == 0) *time = moved(*time, offset_of(clock));
    return result;
}

int gettimeofday(struct timeval *time, void *zone) {
    struct timespec now;
    (void)zone;
    clock_gettime(CLOCK_REALTIME, &now);
    *time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}

/* The kernel measures a deadline by its own clocks. A long wait ends early as a spurious wake-up,
 * which every caller must expect, so that it sees time that was skipped meanwhile. */
int pthread_cond_timedwait(
    pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    clockid_t clock = deadline->tv_sec >= FIRST_WALL_SECOND ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    struct timespec end = moved(*deadline, -offset_of(clock)), soon;
    real_clock(clock, &soon);
    soon = moved(soon, LONGEST_WAIT);
    int is_long = end.tv_sec > soon.tv_sec
        || (end.tv_sec == soon.tv_sec && end.tv_nsec > soon.tv_nsec);
    if (!is_long || control == &nothing) {
        return pthread_cond_clockwait(condition, mutex, clock, &end);
    }
    int result = pthread_cond_clockwait(condition, mutex, clock, &soon);
    return result == ETIMEDOUT ? 0 : result;
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
    struct timespec end = moved(*deadline, -offset_of(CLOCK_REALTIME));
    return sem_clockwait(semaphore, CLOCK_REALTIME, &end);
}
