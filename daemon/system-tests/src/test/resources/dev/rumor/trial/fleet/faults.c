// Changes the system calls of one daemon, see SystemFaults. DATA is its data directory, and a fault lasts while its
// file exists in the directory FLAGS.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define HAS(fault) (faccessat(AT_FDCWD, FLAGS "/" fault, F_OK, 0) == 0)
#define REAL(name) ({ static void *found; (__typeof__(&name)) (found ?: (found = dlsym(RTLD_NEXT, #name))); })

// Waits while the disk hangs. Returns whether a change of this file must fail.
static int refuses_path(const char *path) {
    size_t length = strlen(DATA);
    if (strncmp(path, DATA, length) != 0 || (path[length] != '/' && path[length] != 0)) return 0;
    while (HAS("HANGING_DISK")) usleep(50000);
    if (!HAS("READ_ONLY_DISK")) return 0;
    errno = EROFS;
    return 1;
}

static int refuses(int fd) {
    if (!HAS("HANGING_DISK") && !HAS("READ_ONLY_DISK")) return 0;
    char link[32], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 && refuses_path(path);
}

ssize_t write(int fd, const void *data, size_t n) { return refuses(fd) ? -1 : REAL(write)(fd, data, n); }
ssize_t writev(int fd, const struct iovec *data, int n) { return refuses(fd) ? -1 : REAL(writev)(fd, data, n); }
ssize_t pwrite(int fd, const void *data, size_t n, off_t at) { return refuses(fd) ? -1 : REAL(pwrite)(fd, data, n, at); }
ssize_t pwrite64(int fd, const void *data, size_t n, off64_t at) { return pwrite(fd, data, n, at); }
int ftruncate(int fd, off_t size) { return refuses(fd) ? -1 : REAL(ftruncate)(fd, size); }
int ftruncate64(int fd, off64_t size) { return ftruncate(fd, size); }
int fsync(int fd) { return refuses(fd) ? -1 : REAL(fsync)(fd); }
int fdatasync(int fd) { return refuses(fd) ? -1 : REAL(fdatasync)(fd); }
int rename(const char *from, const char *to) { return refuses_path(to) ? -1 : REAL(rename)(from, to); }
int unlink(const char *path) { return refuses_path(path) ? -1 : REAL(unlink)(path); }
int access(const char *path, int mode) { return mode & W_OK && refuses_path(path) ? -1 : REAL(access)(path, mode); }
int mkdir(const char *path, mode_t mode) { return refuses_path(path) ? -1 : REAL(mkdir)(path, mode); }

int open(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    mode_t mode = va_arg(rest, mode_t);
    va_end(rest);
    if (strcmp(path, "/proc/sys/kernel/random/boot_id") == 0 && HAS("boot_id")) path = FLAGS "/boot_id";
    return (flags & O_ACCMODE) != O_RDONLY && refuses_path(path) ? -1 : REAL(open)(path, flags, mode);
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));

int clock_gettime(clockid_t clock, struct timespec *now) {
    int result = REAL(clock_gettime)(clock, now);
    if (clock == CLOCK_REALTIME) now->tv_sec += 3600 * (HAS("CLOCK_AHEAD") - HAS("CLOCK_BEHIND"));
    return result;
}
