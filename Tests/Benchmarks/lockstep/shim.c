/* Loaded into a node with LD_PRELOAD: runs one of its threads at a time, and only when the driver
 * (cluster.py) says so.
 *
 * Between two iterations, the event loop runs each worker thread that has work until it waits
 * again. When nothing is left to do, it reports to the socket LOCKSTEP_SOCKET and waits for the
 * next order. A worker is any thread that has waited on a condition variable.
 *
 * The clocks show the time that the driver has skipped, plus either the real time or the fixed
 * nanoseconds in LOCKSTEP_MONOTONIC and LOCKSTEP_WALL. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#if __has_include(<valgrind/callgrind.h>)
#include <valgrind/callgrind.h>
#else
#define CALLGRIND_START_INSTRUMENTATION
#define CALLGRIND_ZERO_STATS
#define CALLGRIND_DUMP_STATS_AT(name)
#endif

#define SECOND INT64_C(1000000000)
#define NEVER INT64_MAX

/* Any other order is the skipped time in nanoseconds, and means RUN. */
enum order { RUN = 0, RESET_COUNTS = -1, DUMP_COUNTS = -2 };

struct worker {
    pid_t id;
    sem_t turn;
    enum order order;
    /* What it waits for, or NULL while it runs. A signal sets the deadline to 0. */
    pthread_cond_t *condition;
    int64_t deadline;
    struct worker *next;
};

/* A new thread runs freely until its first wait, so the list needs a lock. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* By ascending thread ID, which is the order of creation and the same in every run. */
static struct worker *workers;
static pthread_key_t own_worker;
static sem_t loop_turn;
static pthread_t loop_thread;
static int64_t fixed_monotonic, fixed_wall;
static _Atomic int64_t skipped;

/* Clocks */

static int64_t now(clockid_t clock) {
    bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
    bool is_moved = is_wall || clock == CLOCK_MONOTONIC;
    if (is_moved && fixed_wall) return (is_wall ? fixed_wall : fixed_monotonic) + skipped;
    struct timespec time = {0, 0};
    syscall(SYS_clock_gettime, clock, &time);
    return time.tv_sec * SECOND + time.tv_nsec + (is_moved ? skipped : 0);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int64_t moment = now(clock);
    *time = (struct timespec){moment / SECOND, moment % SECOND};
    return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
    int64_t moment = now(CLOCK_REALTIME);
    (void)zone;
    *time = (struct timeval){moment / SECOND, moment % SECOND / 1000};
    return 0;
}

time_t time(time_t *result) {
    time_t seconds = now(CLOCK_REALTIME) / SECOND;
    if (result) *result = seconds;
    return seconds;
}

/* The indexers read this file to see whether the machine is busy, and would then slow down. */
int open(const char *path, int flags, ...) {
    if (strcmp(path, "/proc/self/schedstat") == 0) {
        errno = ENOENT;
        return -1;
    }
    va_list rest;
    va_start(rest, flags);
    mode_t mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(rest, mode_t) : 0;
    va_end(rest);
    return openat(AT_FDCWD, path, flags, mode);
}

/* Workers */

static void await(sem_t *turn) {
    while (sem_wait(turn) != 0) {}
}

/* Callgrind resets and dumps only the counts of the thread that asks. */
static void handle_counts(enum order order) {
    char name[16] = "loop";
    if (pthread_getspecific(own_worker)) prctl(PR_GET_NAME, name);
    if (order == RESET_COUNTS) {
        CALLGRIND_ZERO_STATS;
    } else {
        CALLGRIND_DUMP_STATS_AT(name);
    }
}

/* Call with the lock held. */
static struct worker *add_worker(void) {
    struct worker *worker = calloc(1, sizeof *worker), **place = &workers;
    if (!worker) abort();
    worker->id = gettid();
    sem_init(&worker->turn, 0, 0);
    while (*place && (*place)->id < worker->id) place = &(*place)->next;
    worker->next = *place;
    *place = worker;
    pthread_setspecific(own_worker, worker);
    return worker;
}

static void end_worker(void *worker) {
    (void)worker;
    sem_post(&loop_turn);
}

static int wait_for(pthread_cond_t *condition, pthread_mutex_t *mutex, int64_t deadline) {
    struct worker *worker = pthread_getspecific(own_worker);
    bool has_turn = worker != NULL;
    pthread_mutex_lock(&lock);
    if (!worker) worker = add_worker();
    worker->condition = condition;
    worker->deadline = deadline;
    pthread_mutex_unlock(&lock);
    pthread_mutex_unlock(mutex);
    if (has_turn) sem_post(&loop_turn);
    for (await(&worker->turn); worker->order != RUN; await(&worker->turn)) {
        handle_counts(worker->order);
        sem_post(&loop_turn);
    }
    pthread_mutex_lock(mutex);
    return now(CLOCK_MONOTONIC) >= deadline ? ETIMEDOUT : 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
    return wait_for(condition, mutex, NEVER);
}

/* All of a node's timed waits use the monotonic clock. */
int pthread_cond_timedwait(
    pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    bool is_finite = deadline->tv_sec < NEVER / SECOND;
    return wait_for(
        condition, mutex, is_finite ? deadline->tv_sec * SECOND + deadline->tv_nsec : NEVER);
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
    pthread_mutex_lock(&lock);
    for (struct worker *worker = workers; worker; worker = worker->next) {
        if (worker->condition == condition) worker->deadline = 0;
    }
    pthread_mutex_unlock(&lock);
    return 0;
}

/* Every waiter must expect spurious wake-ups. */
int pthread_cond_signal(pthread_cond_t *condition) {
    return pthread_cond_broadcast(condition);
}

/* Gives an order to each waiting worker whose deadline has come. Returns whether there was one. */
static bool order_workers(enum order order, int64_t moment) {
    bool was_any = false;
    pthread_mutex_lock(&lock);
    for (struct worker *worker = workers; worker; worker = worker->next) {
        if (!worker->condition || worker->deadline > moment) continue;
        if (order == RUN) worker->condition = NULL;
        worker->order = order;
        was_any = true;
        pthread_mutex_unlock(&lock);
        sem_post(&worker->turn);
        await(&loop_turn);
        pthread_mutex_lock(&lock);
    }
    pthread_mutex_unlock(&lock);
    return was_any;
}

/* The event loop */

static int connect_to_driver(void) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    strncpy(address.sun_path, getenv("LOCKSTEP_SOCKET"), sizeof address.sun_path - 1);
    int driver = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
    if (connect(driver, (struct sockaddr *)&address, sizeof address) != 0) abort();
    return driver;
}

/* Reports whether the loop has run since the last order, and carries out the next one. */
static void obey_driver(bool has_run) {
    static int driver = -1;
    int64_t order;
    if (driver < 0) driver = connect_to_driver();
    if (write(driver, &has_run, 1) != 1) _exit(1);
    if (read(driver, &order, sizeof order) != sizeof order) _exit(1);
    if (order >= RUN) {
        skipped = order;
        return;
    }
    CALLGRIND_START_INSTRUMENTATION;
    handle_counts(order);
    order_workers(order, NEVER);
}

int epoll_wait(int epoll, struct epoll_event *events, int capacity, int milliseconds) {
    static bool has_run;
    if (!pthread_equal(pthread_self(), loop_thread)) {
        return epoll_pwait(epoll, events, capacity, milliseconds, NULL);
    }
    int64_t deadline =
        milliseconds < 0 ? NEVER : now(CLOCK_MONOTONIC) + milliseconds * (SECOND / 1000);
    for (;;) {
        while (order_workers(RUN, now(CLOCK_MONOTONIC))) {}
        int count = epoll_pwait(epoll, events, capacity, 0, NULL);
        if (count != 0 || now(CLOCK_MONOTONIC) >= deadline) {
            has_run = true;
            return count;
        }
        obey_driver(has_run);
        has_run = false;
    }
}

__attribute__((constructor)) static void begin(void) {
    const char *monotonic = getenv("LOCKSTEP_MONOTONIC"), *wall = getenv("LOCKSTEP_WALL");
    if (monotonic && wall) {
        fixed_monotonic = atoll(monotonic);
        fixed_wall = atoll(wall);
    }
    loop_thread = pthread_self();
    sem_init(&loop_turn, 0, 0);
    pthread_key_create(&own_worker, end_worker);
}
