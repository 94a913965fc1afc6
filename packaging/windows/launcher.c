/* Starts KafkaLab with the bundled Python.
 *
 * Built twice: KafkaLab.exe has no console, bin\kafkalab.exe has one. Both load python\python3XX.dll themselves, so that
 * KafkaLab is one process with its own name and icon. sys.executable is set to python\python.exe, which runs the child
 * processes.
 */
#include <stdio.h>
#include <windows.h>
#include <shellapi.h>
#include <wchar.h>

typedef int (*Main)(int, wchar_t **);
typedef void (*Set)(const wchar_t *);

static int fail(const wchar_t *what, const wchar_t *path) {
    wchar_t text[MAX_PATH + 400];
    swprintf(text, sizeof text / sizeof *text, L"%ls\n%ls\n\nReinstall KafkaLab.", what, path);
#ifdef WINDOWED
    MessageBoxW(NULL, text, L"KafkaLab", MB_ICONERROR);
#else
    fputws(text, stderr);
#endif
    return 1;
}

static int start(int argc, wchar_t **argv) {
    static wchar_t home[32768], file[32768];
    DWORD length = GetModuleFileNameW(NULL, home, sizeof home / sizeof *home - 64);
    if (!length || length >= sizeof home / sizeof *home - 64) return fail(L"Could not determine the installation directory.", L"");
    *wcsrchr(home, L'\\') = 0;
#ifndef WINDOWED
    *wcsrchr(home, L'\\') = 0; /* Leave bin. */
#endif
    wcscat(home, L"\\python");
    /* Extension modules need the C++ runtime that is beside python.exe. Unlike SetDllDirectoryW, this call does not affect the
     * programs that KafkaLab starts. */
    if (!AddDllDirectory(home)) return fail(L"A required directory is missing:", home);
    swprintf(file, sizeof file / sizeof *file, L"%ls\\" PYTHON_DLL, home);
    HMODULE python = LoadLibraryExW(file, NULL, LOAD_WITH_ALTERED_SEARCH_PATH);
    if (!python) return fail(L"A required file is missing or damaged:", file);
    Main main = (Main)(void *)GetProcAddress(python, "Py_Main");
    Set set_home = (Set)(void *)GetProcAddress(python, "Py_SetPythonHome");
    Set set_name = (Set)(void *)GetProcAddress(python, "Py_SetProgramName");
    if (!main || !set_home || !set_name) return fail(L"This file is not the Python library that KafkaLab was built with:", file);
    swprintf(file, sizeof file / sizeof *file, L"%ls\\python.exe", home);
    set_home(home);
    set_name(file);
    /* -I ignores the PYTHON* variables without unsetting them, so commands run by `kafkalab exec` still inherit them. */
    static const wchar_t *before[] = {L"-I", L"-m", L"kafkalab"};
    wchar_t **all = HeapAlloc(GetProcessHeap(), HEAP_ZERO_MEMORY, (argc + 4) * sizeof *all);
    all[0] = file;
    memcpy(all + 1, before, sizeof before);
    memcpy(all + 4, argv + 1, (argc - 1) * sizeof *all);
    return main(argc + 3, all);
}

#ifdef WINDOWED
int WINAPI wWinMain(HINSTANCE instance, HINSTANCE before, wchar_t *line, int show) {
    (void)instance, (void)before, (void)line, (void)show;
    int argc;
    wchar_t **argv = CommandLineToArgvW(GetCommandLineW(), &argc);
    return start(argc, argv);
}
#else
int wmain(int argc, wchar_t **argv) { return start(argc, argv); }
#endif
