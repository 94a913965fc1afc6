/* Starts KafkaLab with the bundled Python, which is the file PYTHON in this executable's directory.
 *
 * macOS asks for access to Documents and Desktop only on behalf of a native executable. After a start from Finder, the launcher
 * therefore stays Python's parent. After any other start it becomes Python, so that signals and the exit status are Python's own.
 *
 * It also compiles on Linux, for the tests.
 */
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

/* The parent of an app that Finder, the Dock or `open` has started. */
#ifndef LAUNCHD_PID
#define LAUNCHD_PID 1
#endif
#define COUNT(array) (sizeof(array) / sizeof *(array))
#define EXIT_CANNOT_RUN 127
#define EXIT_SIGNAL_BASE 128

static const int FORWARDED[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};
static pid_t child;

static int fail(const char *what) {
    fprintf(stderr, "KafkaLab cannot start. %s: %s\n", what, strerror(errno));
    return EXIT_CANNOT_RUN;
}

/* Returns this executable's path without symbolic links, or NULL. */
static char *own_path(void) {
#ifdef __APPLE__
    char started[2 * PATH_MAX];
    uint32_t size = sizeof started;
    return _NSGetExecutablePath(started, &size) == 0 ? realpath(started, NULL) : NULL;
#else
    return realpath("/proc/self/exe", NULL);
#endif
}

static int become(char **command) {
    execv(command[0], command);
    return fail(command[0]);
}

static void forward(int number) {
    int before = errno;
    kill(child, number);
    errno = before;
}

static int run_as_child(char **command) {
    /* A signal that arrives before the child exists waits until it can be forwarded. */
    sigset_t forwarded, before;
    sigemptyset(&forwarded);
    for (size_t i = 0; i < COUNT(FORWARDED); i++) sigaddset(&forwarded, FORWARDED[i]);
    sigprocmask(SIG_BLOCK, &forwarded, &before);
    child = fork();
    if (child < 0) return fail("fork");
    if (child == 0) {
        sigprocmask(SIG_SETMASK, &before, NULL);
        _exit(become(command));
    }
    struct sigaction action = {.sa_handler = forward};
    for (size_t i = 0; i < COUNT(FORWARDED); i++) sigaction(FORWARDED[i], &action, NULL);
    sigprocmask(SIG_SETMASK, &before, NULL);
    int status;
    while (waitpid(child, &status, 0) < 0) {
        if (errno != EINTR) return fail("waitpid");
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_SIGNAL_BASE + WTERMSIG(status);
}

int main(int argc, char **argv) {
    char *directory = own_path();
    if (!directory) return fail("Its own path is unknown");
    *strrchr(directory, '/') = '\0';
    char python[PATH_MAX + sizeof "/" PYTHON];
    snprintf(python, sizeof python, "%s/" PYTHON, directory);
    /* -I ignores the PYTHON* variables without unsetting them, so commands run by `kafkalab exec` still inherit them. */
    char *start[] = {python, "-I", "-m", "kafkalab"};
    char **command = calloc(COUNT(start) + argc + 1, sizeof *command);
    if (!command) return fail("calloc");
    memcpy(command, start, sizeof start);
    for (int i = 1; i < argc; i++) command[COUNT(start) + i - 1] = argv[i];
    return getppid() == LAUNCHD_PID ? run_as_child(command) : become(command);
}
