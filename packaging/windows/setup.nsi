; The Windows installer. It installs for the current user and needs no administrator rights. Clusters and settings are in the
; user's data directory. Updates never change them, and the uninstaller deletes them only on request.
;
; Only files in the installation's file list are removed (see own_files.py). Directories are removed only if they are empty.
Unicode true
Target amd64-unicode
!ifdef FOR_TRIAL
  SetCompress off
!else
  SetCompressor /SOLID lzma
!endif
!ifdef SIGN
  !uninstfinalize '${SIGN} "%1"' = 0
!endif
!include MUI2.nsh
!include FileFunc.nsh
!include Sections.nsh
!include TextFunc.nsh
!include WinMessages.nsh
!include WordFunc.nsh
!include x64.nsh

!define KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\KafkaLab"
!define SUFFIX_KEY "Software\Classes\.kafkalab"
!define FILE_TYPE "KafkaLab.Recording"
!define TYPE_KEY "Software\Classes\${FILE_TYPE}"
; Has a value for each directory that an installer has added to PATH.
!define OWN_KEY "Software\KafkaLab"
!define PATH_KEY "${OWN_KEY}\AddedToPath"
!define LIST "kafkalab-files.txt"
!define STAGE "kafkalab-setup.tmp"
!define PACKAGES "python\Lib\site-packages"
; Exit statuses. NSIS reserves 1 (canceled by the user) and 2 (aborted by the script).
!define EXIT_RUNNING 3
!define EXIT_NOT_WRITTEN 4
!define EXIT_FOREIGN_FOLDER 5
!define EXIT_CLUSTERS_LEFT 6
!define EXIT_PATH_UNCHANGED 7
; The exit status of user_path.py if PATH is already as requested.
!define NOTHING_TO_DO 10

Var HasMadeFolder

Name "KafkaLab"
OutFile "${OUT}"
InstallDir "$LOCALAPPDATA\Programs\KafkaLab"
InstallDirRegKey HKCU "${KEY}" "InstallLocation"
RequestExecutionLevel user
ManifestDPIAware true
BrandingText "KafkaLab ${VERSION}"
VIProductVersion "${VERSION_NUMBERS}"
VIAddVersionKey ProductName "KafkaLab"
VIAddVersionKey ProductVersion "${VERSION}"
VIAddVersionKey FileVersion "${VERSION}"
VIAddVersionKey FileDescription "KafkaLab setup"
VIAddVersionKey LegalCopyright "Apache License 2.0"

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_COMPONENTSPAGE_NODESC
!define MUI_FINISHPAGE_RUN "$INSTDIR\KafkaLab.exe"
!define MUI_FINISHPAGE_RUN_TEXT "Start KafkaLab"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_LICENSE "${BUNDLE}\licenses\kafkalab\LICENSE"
!insertmacro MUI_PAGE_COMPONENTS
!define MUI_PAGE_CUSTOMFUNCTION_LEAVE RefuseForeignFolder
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_COMPONENTS
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "English"

; Files that are in use cannot be replaced, so check before changing anything. The app, the CLI and all their child
; processes keep the Python DLL open. Its name depends on the Python version of the installed release.
!macro RefuseWhileRunning un
  ; Sets $2 to the name of a Python DLL that is in use, or to "".
  Function ${un}FindUsedPython
    FindFirst $1 $2 "$INSTDIR\python\python3*.dll"
    ${DoWhile} $2 != ""
      ClearErrors
      FileOpen $0 "$INSTDIR\python\$2" a
      ${IfThen} ${Errors} ${|} ${ExitDo} ${|}
      FileClose $0
      FindNext $1 $2
    ${Loop}
    FindClose $1
  FunctionEnd

  Function ${un}RefuseWhileRunning
    again:
    Call ${un}FindUsedPython
    ${IfThen} $2 == "" ${|} Return ${|}
    MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "KafkaLab is running. Close it, then click Retry." /SD IDCANCEL IDRETRY again
    SetErrorLevel ${EXIT_RUNNING}
    Abort "KafkaLab is running. Nothing was changed."
  FunctionEnd
!macroend
!insertmacro RefuseWhileRunning ""
!insertmacro RefuseWhileRunning "un."

; Calls a function with each line of a file in $R1. The function must preserve $R0.
!macro ForEachLine file function
  Push $R0
  FileOpen $R0 "${file}" r
  ${Do}
    FileRead $R0 $R1
    ${IfThen} $R1 == "" ${|} ${ExitDo} ${|}
    ${TrimNewLines} $R1 $R1
    ${IfThen} $R1 != "" ${|} Call ${function} ${|}
  ${Loop}
  FileClose $R0
  Pop $R0
!macroend

; Deletes the file $INSTDIR\$R1, and any parent directories that become empty.
!macro RemoveFile un
  Function ${un}RemoveFile
    Delete "$INSTDIR\$R1"
    ${Do}
      ${GetParent} $R1 $R1
      ${IfThen} $R1 == "" ${|} ${ExitDo} ${|}
      RMDir "$INSTDIR\$R1"
    ${LoopUntil} ${FileExists} "$INSTDIR\$R1"
  FunctionEnd
!macroend
!insertmacro RemoveFile ""
!insertmacro RemoveFile "un."

Function FailUnwritten
  SetDetailsPrint both
  SetErrorLevel ${EXIT_NOT_WRITTEN}
  Abort "Could not write to $INSTDIR. Check the free disk space and your permissions, and close any open files."
FunctionEnd

; --- checking the installation directory ---

!macro _IsUnlisted _a _b _t _f
  !insertmacro _LOGICLIB_TEMP
  StrCpy $_LOGICLIB_TEMP "no"
  IfFileExists "$INSTDIR\${LIST}" +5
  IfFileExists "$INSTDIR\KafkaLab.exe" 0 +4
  IfFileExists "$INSTDIR\uninstall.exe" 0 +3
  IfFileExists "$INSTDIR\${PACKAGES}\kafkalab\version.py" 0 +2
  StrCpy $_LOGICLIB_TEMP "yes"
  StrCmp $_LOGICLIB_TEMP "yes" `${_t}` `${_f}`
!macroend
; Whether the directory contains an older installation that has no file list.
!define IsUnlisted `"" IsUnlisted ""`

Function RefuseForeignFolder
  ${If} ${FileExists} "$INSTDIR\${LIST}"
  ${OrIf} ${IsUnlisted}
    Return
  ${EndIf}
  FindFirst $0 $1 "$INSTDIR\*"
  ${DoWhile} $1 != ""
    ; An interrupted installation leaves the staging directory behind.
    ${If} $1 != "."
    ${AndIf} $1 != ".."
    ${AndIf} $1 != "${STAGE}"
      ${ExitDo}
    ${EndIf}
    FindNext $0 $1
  ${Loop}
  FindClose $0
  ${If} $1 != ""
    MessageBox MB_ICONEXCLAMATION "$INSTDIR is not empty, and KafkaLab is not installed in it.$\n$\nChoose an empty or a new folder." /SD IDOK
    ${IfThen} ${Silent} ${|} SetErrorLevel ${EXIT_FOREIGN_FOLDER} ${|}
    Abort
  ${EndIf}
FunctionEnd

; --- creating the file list for an older installation ($9 is the list's file handle) ---

Function ListFile
  FileWrite $9 "$R1$\r$\n"
FunctionEnd

; $R1 is a line of the RECORD of the package $8: a path, a hash and a size.
Function ListRecordedFile
  ${WordFind} $R1 "," "+1{" $R1
  ${WordReplace} $R1 "/" "\" "+" $R1
  StrCpy $0 $R1 2
  ${IfThen} $0 == ".." ${|} Return ${|}
  FileWrite $9 "${PACKAGES}\$R1$\r$\n"
  StrCpy $0 $R1 "" -3
  ${If} $0 == ".py"
    ; The bytecode file either replaces the source file or is in __pycache__.
    ${GetParent} "${PACKAGES}\$R1" $0
    ${GetBaseName} $R1 $1
    FileWrite $9 "${PACKAGES}\$R1c$\r$\n$0\__pycache__\$1.cpython-313.pyc$\r$\n"
  ${Else}
    ${WordFind} $R1 ".dist-info\" "E+1}" $0
    ${If} $0 != 1
      ; The package's license files were also copied to the licenses directory.
      ${GetFileName} $R1 $0
      FileWrite $9 "licenses\$8\$0$\r$\n"
    ${EndIf}
  ${EndIf}
FunctionEnd

Function ListPackage
  StrCpy $8 $R1
  FindFirst $0 $7 "$INSTDIR\${PACKAGES}\$8-*.dist-info"
  FindClose $0
  ${If} $7 != ""
    !insertmacro ForEachLine "$INSTDIR\${PACKAGES}\$7\RECORD" ListRecordedFile
  ${EndIf}
FunctionEnd

Function ListUnlisted
  CreateDirectory "$INSTDIR\${STAGE}"
  FileOpen $9 "$INSTDIR\${STAGE}\${LIST}" w
  !insertmacro ForEachLine "$PLUGINSDIR\unlisted-files.txt" ListFile
  !insertmacro ForEachLine "$PLUGINSDIR\unlisted-packages.txt" ListPackage
  ; This write fails if the disk is full, which prevents a truncated list from being used.
  ClearErrors
  FileWrite $9 "$\r$\n"
  FileClose $9
  ${IfNotThen} ${Errors} ${|} Rename "$INSTDIR\${STAGE}\${LIST}" "$INSTDIR\${LIST}" ${|}
  ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
FunctionEnd

; --- the user's PATH ---

; Runs user_path.py, and sets $0 to its exit status. NSIS must never read PATH itself, because it truncates long strings.
!macro EditPath action
  InitPluginsDir
  File "/oname=$PLUGINSDIR\user_path.py" "${__FILEDIR__}\user_path.py"
  nsExec::ExecToLog '"$INSTDIR\python\python.exe" -I -B "$PLUGINSDIR\user_path.py" ${action} "$INSTDIR\bin"'
  Pop $0
  ${If} $0 == 0
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=2000
  ${ElseIf} $0 != ${NOTHING_TO_DO}
    SetErrorLevel ${EXIT_PATH_UNCHANGED}
    MessageBox MB_ICONEXCLAMATION "Your PATH could not be changed. You can ${action} this entry yourself:$\n$\n$INSTDIR\bin" /SD IDOK
  ${EndIf}
!macroend

; An entry that the user has added stays.
!macro RemoveFromPath un
  Function ${un}RemoveFromPath
    ReadRegStr $0 HKCU "${PATH_KEY}" "$INSTDIR\bin"
    ${IfThen} $0 == "" ${|} Return ${|}
    !insertmacro EditPath remove
    DeleteRegValue HKCU "${PATH_KEY}" "$INSTDIR\bin"
    DeleteRegKey /ifempty HKCU "${PATH_KEY}"
    DeleteRegKey /ifempty HKCU "${OWN_KEY}"
  FunctionEnd
!macroend
!insertmacro RemoveFromPath ""
!insertmacro RemoveFromPath "un."

; --- the installer ---

Function RemoveStagedFile
  StrCpy $R1 "${STAGE}\$R1"
  Call RemoveFile
FunctionEnd

; Calls a function with each staged file or folder below $R1, in $R1. Recurses into folders that are already installed.
!macro WalkStage name action
  Function ${name}
    Push $R0
    Push $R2
    StrCpy $R2 $R1
    FindFirst $R0 $R1 "$INSTDIR\${STAGE}$R2\*"
    ${DoWhile} $R1 != ""
      ${If} $R1 != "."
      ${AndIf} $R1 != ".."
      ${AndIf} $R1 != "${LIST}"
        StrCpy $R1 "$R2\$R1"
        ${If} ${FileExists} "$INSTDIR\${STAGE}$R1\*.*"
        ${AndIf} ${FileExists} "$INSTDIR$R1\*.*"
          Call ${name}
        ${Else}
          Call ${action}
        ${EndIf}
      ${EndIf}
      FindNext $R0 $R1
    ${Loop}
    FindClose $R0
    RMDir "$INSTDIR\${STAGE}$R2"
    Pop $R2
    Pop $R0
  FunctionEnd
!macroend

; Renames a user's file if this version installs a new file with the same name.
Function MoveAside
  ${If} ${FileExists} "$INSTDIR$R1"
    StrCpy $0 "$INSTDIR$R1.kept"
    ${DoWhile} ${FileExists} $0
      StrCpy $0 "$0.kept"
    ${Loop}
    ClearErrors
    Rename "$INSTDIR$R1" $0
    ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
    SetDetailsPrint listonly
    DetailPrint "Renamed the existing file $INSTDIR$R1 to $0"
    SetDetailsPrint none
  ${EndIf}
FunctionEnd
!insertmacro WalkStage MakeRoom MoveAside

Function MoveIn
  ClearErrors
  Rename "$INSTDIR\${STAGE}$R1" "$INSTDIR$R1"
  ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
FunctionEnd
!insertmacro WalkStage MoveAllIn MoveIn

; NSIS also calls this function when it aborts because of a write error.
Function .onInstFailed
  SetOutPath "$TEMP"
  !insertmacro ForEachLine "$PLUGINSDIR\${LIST}" RemoveStagedFile
  StrCpy $R1 "${LIST}"
  Call RemoveStagedFile
  ${IfThen} $HasMadeFolder == "yes" ${|} RMDir "$INSTDIR" ${|}
FunctionEnd

Section "KafkaLab"
  SectionIn RO
  InitPluginsDir
  Call RefuseForeignFolder
  Call RefuseWhileRunning
  SetOutPath "$PLUGINSDIR"
  File "${LISTS}\${LIST}" "${LISTS}\unlisted-files.txt" "${LISTS}\unlisted-packages.txt"
  ${IfNotThen} ${FileExists} "$INSTDIR\*.*" ${|} StrCpy $HasMadeFolder "yes" ${|}
  ${If} ${IsUnlisted}
    Call ListUnlisted
  ${EndIf}

  ; Extract to a staging directory first, so that the old version stays intact if the disk fills up.
  ClearErrors
  SetOutPath "$INSTDIR\${STAGE}"
  File /r "${BUNDLE}\*"
  File "${LISTS}\${LIST}"
  WriteUninstaller "$INSTDIR\${STAGE}\uninstall.exe"
  ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
  SetOutPath "$INSTDIR"

  ; The file list covers exactly KafkaLab's files at every step, so an interrupted installer can be run again.
  SetDetailsPrint none
  !insertmacro ForEachLine "$INSTDIR\${LIST}" RemoveFile
  StrCpy $R1 ""
  Call MakeRoom
  System::Call 'kernel32::MoveFileEx(t "$INSTDIR\${STAGE}\${LIST}", t "$INSTDIR\${LIST}", i 1) i .r0' ; 1: MOVEFILE_REPLACE_EXISTING
  ${IfThen} $0 = 0 ${|} Call FailUnwritten ${|}
  StrCpy $R1 ""
  Call MoveAllIn
  SetDetailsPrint both

  ; The shortcut's working directory is the one that the app suggests for the user's programs.
  SetOutPath "$PROFILE"
  CreateShortCut "$SMPROGRAMS\KafkaLab.lnk" "$INSTDIR\KafkaLab.exe"
  WriteRegStr HKCU "${SUFFIX_KEY}" "" "${FILE_TYPE}"
  WriteRegStr HKCU "${TYPE_KEY}" "" "KafkaLab recording"
  WriteRegStr HKCU "${TYPE_KEY}\DefaultIcon" "" "$INSTDIR\KafkaLab.exe,0"
  WriteRegStr HKCU "${TYPE_KEY}\shell\open\command" "" '"$INSTDIR\KafkaLab.exe" open "%1"'
  System::Call 'shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)' ; SHCNE_ASSOCCHANGED
  WriteRegStr HKCU "${KEY}" "DisplayName" "KafkaLab"
  WriteRegStr HKCU "${KEY}" "DisplayVersion" "${VERSION}"
  WriteRegStr HKCU "${KEY}" "DisplayIcon" "$INSTDIR\KafkaLab.exe"
  WriteRegStr HKCU "${KEY}" "Publisher" "KafkaLab"
  WriteRegStr HKCU "${KEY}" "InstallLocation" "$INSTDIR"
  WriteRegStr HKCU "${KEY}" "UninstallString" '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${KEY}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${KEY}" "NoModify" 1
  WriteRegDWORD HKCU "${KEY}" "NoRepair" 1
  ${GetSize} "$INSTDIR" "/S=0K" $0 $1 $2
  IntFmt $0 "0x%08X" $0
  WriteRegDWORD HKCU "${KEY}" "EstimatedSize" $0
SectionEnd

Section /o "Add kafkalab and Kafka's tools to PATH" PATH_SECTION
  !insertmacro EditPath add
  ${IfThen} $0 == 0 ${|} WriteRegStr HKCU "${PATH_KEY}" "$INSTDIR\bin" "yes" ${|}
  DeleteRegValue HKCU "${KEY}" "PathDeclined"
SectionEnd

; A silent update leaves PATH as it is.
Section "-Decline PATH"
  ${IfNot} ${Silent}
  ${AndIfNot} ${SectionIsSelected} ${PATH_SECTION}
    Call RemoveFromPath
    WriteRegStr HKCU "${KEY}" "PathDeclined" "yes"
  ${EndIf}
SectionEnd

Function .onInit
  ${IfNot} ${RunningX64}
    MessageBox MB_ICONSTOP "KafkaLab requires 64-bit Windows 10 or 11." /SD IDOK
    SetErrorLevel 2
    Abort
  ${EndIf}
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "/ADDTOPATH" $1
  ${IfNot} ${Errors}
    !insertmacro SelectSection ${PATH_SECTION}
  ${ElseIfNot} ${Silent}
    ReadRegStr $0 HKCU "${KEY}" "PathDeclined"
    ${If} $0 == ""
      !insertmacro SelectSection ${PATH_SECTION}
    ${EndIf}
  ${EndIf}
FunctionEnd

; --- the uninstaller ---

Section "un.KafkaLab"
  SectionIn RO
  ${IfNot} ${FileExists} "$INSTDIR\${LIST}"
    SetErrorLevel ${EXIT_FOREIGN_FOLDER}
    Abort "The list of installed files, $INSTDIR\${LIST}, is missing. Nothing was removed."
  ${EndIf}
  Call un.RefuseWhileRunning
  SetOutPath "$TEMP"
  Call un.RemoveFromPath
  Call un.DeleteClustersIfAsked
  !insertmacro ForEachLine "$INSTDIR\${LIST}" un.RemoveFile
  Delete "$INSTDIR\${LIST}"
  RMDir "$INSTDIR"
  ; Keep the registry keys and the shortcut if they belong to a later installation in another directory.
  ReadRegStr $0 HKCU "${KEY}" "InstallLocation"
  ${If} $0 == $INSTDIR
    DeleteRegKey HKCU "${KEY}"
    DeleteRegKey HKCU "${TYPE_KEY}"
    ; The user may have associated the file extension with another application.
    ReadRegStr $0 HKCU "${SUFFIX_KEY}" ""
    ${IfThen} $0 == "${FILE_TYPE}" ${|} DeleteRegValue HKCU "${SUFFIX_KEY}" "" ${|}
    DeleteRegKey /ifempty HKCU "${SUFFIX_KEY}"
    System::Call 'shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)'
    Delete "$SMPROGRAMS\KafkaLab.lnk"
  ${EndIf}
SectionEnd

; The previous section has deleted the clusters. The user's own files and their directories are kept.
Section /o "un.Clusters and settings" DATA_SECTION
  Delete "${DATA}\window.ini"
  Delete "${DATA}\saved-items.json"
  Delete "${DATA}\saved-items.pending.json"
  Delete "${DATA}\lesson-progress.json"
  Delete "${DATA}\Logs\kafkalab.log"
  Delete "${DATA}\Logs\kafkalab.old.log"
  RMDir "${DATA}\Logs"
  RMDir "${DATA}"
SectionEnd

; Only KafkaLab knows which files belong to a cluster. -B stops Python from writing bytecode files that are not in the file list.
Function un.DeleteClustersIfAsked
  ${IfNotThen} ${SectionIsSelected} ${DATA_SECTION} ${|} Return ${|}
  nsExec::ExecToLog '"$INSTDIR\python\python.exe" -I -B -m kafkalab.ui.app.remove_data --delete-clusters'
  Pop $0
  ${If} $0 != 0
    SetErrorLevel ${EXIT_CLUSTERS_LEFT}
    MessageBox MB_ICONEXCLAMATION "Some clusters could not be deleted. They remain in ${DATA}." /SD IDOK
  ${EndIf}
FunctionEnd

Function un.onInit
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "/DELETEDATA" $1
  ${IfNot} ${Errors}
    !insertmacro SelectSection ${DATA_SECTION}
  ${EndIf}
FunctionEnd
