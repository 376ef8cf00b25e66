// A mount that hangs, for LD_PRELOAD. While the file $HANGS exists, calls on paths below $MOUNT do not return.

#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static void hang(const char *path) {
    const char *mount = getenv("MOUNT");
    if (!path || strncmp(path, mount, strlen(mount)) != 0) return;
    while (access(getenv("HANGS"), F_OK) == 0) usleep(50000);
}

int statx(int folder, const char *path, int flags, unsigned mask, struct statx *found) {
    hang(path);
    __typeof__(statx) *real = dlsym(RTLD_NEXT, "statx");
    return real(folder, path, flags, mask, found);
}

DIR *opendir(const char *path) {
    hang(path);
    __typeof__(opendir) *real = dlsym(RTLD_NEXT, "opendir");
    return real(path);
}

int mkdir(const char *path, mode_t mode) {
    hang(path);
    __typeof__(mkdir) *real = dlsym(RTLD_NEXT, "mkdir");
    return real(path, mode);
}
