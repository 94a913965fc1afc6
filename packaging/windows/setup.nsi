; The setup for Windows: for one user, without administrator rights. Data is kept where the program keeps it (the user's
; data folder), so neither an update nor the uninstaller touches it, unless the uninstaller is told to.
;
; Files are removed by a list of the program's own (see own_files.py), and folders only when they are empty.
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
!include WordFunc.nsh
!include x64.nsh

!define KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\KafkaLab"
!define SUFFIX_KEY "Software\Classes\.kafkalab"
!define FILE_TYPE "KafkaLab.Recording"
!define TYPE_KEY "Software\Classes\${FILE_TYPE}"
!define LIST "kafkalab-files.txt"
!define STAGE "kafkalab-setup.tmp"
!define PACKAGES "python\Lib\site-packages"
; Exit statuses. NSIS has 1 for a user who cancels, and 2.
!define EXIT_RUNNING 3
!define EXIT_NOT_WRITTEN 4
!define EXIT_FOREIGN_FOLDER 5
!define EXIT_CLUSTERS_LEFT 6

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
!define MUI_FINISHPAGE_RUN "$INSTDIR\KafkaLab.exe"
!define MUI_FINISHPAGE_RUN_TEXT "Start KafkaLab"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_LICENSE "${BUNDLE}\licenses\kafkalab\LICENSE"
!define MUI_PAGE_CUSTOMFUNCTION_LEAVE RefuseForeignFolder
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_COMPONENTS
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "English"

; A file of a program that runs cannot be replaced: nothing is begun then. The window, the command line and all of their child
; processes have this library open.
!macro RefuseWhileRunning un
  Function ${un}RefuseWhileRunning
    again:
    IfFileExists "$INSTDIR\python\${PYTHON_DLL}" 0 free
    ClearErrors
    FileOpen $0 "$INSTDIR\python\${PYTHON_DLL}" a
    IfErrors 0 close
    MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "KafkaLab is running. Close it, then go on." /SD IDCANCEL IDRETRY again
    SetErrorLevel ${EXIT_RUNNING}
    Abort "KafkaLab is running. Nothing was changed."
    close:
    FileClose $0
    free:
  FunctionEnd
!macroend
!insertmacro RefuseWhileRunning ""
!insertmacro RefuseWhileRunning "un."

Function .onInit
  ${IfNot} ${RunningX64}
    MessageBox MB_ICONSTOP "KafkaLab needs a 64-bit Windows 10 or 11." /SD IDOK
    SetErrorLevel 2
    Abort
  ${EndIf}
FunctionEnd

; Calls a function with each line of a file in $R1. The function keeps $R0.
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

; Deletes the file $INSTDIR\$R1, and the folders above it that this leaves empty.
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
  Abort "The files cannot be written to $INSTDIR. Is the disk full, the folder closed to you, or a file in use?"
FunctionEnd

; --- whose folder it is ---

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
; Whether the folder has an installation by a setup that wrote no list.
!define IsUnlisted `"" IsUnlisted ""`

Function RefuseForeignFolder
  ${If} ${FileExists} "$INSTDIR\${LIST}"
  ${OrIf} ${IsUnlisted}
    Return
  ${EndIf}
  FindFirst $0 $1 "$INSTDIR\*"
  ${DoWhile} $1 != ""
    ; The stage is there when an earlier setup was killed.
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

; --- a list for an installation that has none; it is open in $9 ---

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
    ; The module is compiled, in place of its source or beside it.
    ${GetParent} "${PACKAGES}\$R1" $0
    ${GetBaseName} $R1 $1
    FileWrite $9 "${PACKAGES}\$R1c$\r$\n$0\__pycache__\$1.cpython-313.pyc$\r$\n"
  ${Else}
    ${WordFind} $R1 ".dist-info\" "E+1}" $0
    ${If} $0 != 1
      ; Its licence files were copied.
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
  ; On a full disk this line fails too, and half a list is not taken for a whole one.
  ClearErrors
  FileWrite $9 "$\r$\n"
  FileClose $9
  ${IfNotThen} ${Errors} ${|} Rename "$INSTDIR\${STAGE}\${LIST}" "$INSTDIR\${LIST}" ${|}
  ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
FunctionEnd

; --- the setup ---

Function RemoveStagedFile
  StrCpy $R1 "${STAGE}\$R1"
  Call RemoveFile
FunctionEnd

; Calls a function with each staged file or folder below $R1, in $R1. A folder that is also in place already is entered instead.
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

; A file of the user's may have a name that this version is the first to use.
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
    DetailPrint "$INSTDIR$R1 was in the way, and is now $0"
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

; Also called where a file cannot be written whole, which ends the setup.
Function .onInstFailed
  SetOutPath "$TEMP"
  !insertmacro ForEachLine "$PLUGINSDIR\${LIST}" RemoveStagedFile
  StrCpy $R1 "${LIST}"
  Call RemoveStagedFile
  ${IfThen} $HasMadeFolder == "yes" ${|} RMDir "$INSTDIR" ${|}
FunctionEnd

Section "KafkaLab"
  InitPluginsDir
  Call RefuseForeignFolder
  Call RefuseWhileRunning
  SetOutPath "$PLUGINSDIR"
  File "${LISTS}\${LIST}" "${LISTS}\unlisted-files.txt" "${LISTS}\unlisted-packages.txt"
  ${IfNotThen} ${FileExists} "$INSTDIR\*.*" ${|} StrCpy $HasMadeFolder "yes" ${|}
  ${If} ${IsUnlisted}
    Call ListUnlisted
  ${EndIf}

  ; Written aside and then moved: a disk that is full in between leaves the old version as it was.
  ClearErrors
  SetOutPath "$INSTDIR\${STAGE}"
  File /r "${BUNDLE}\*"
  File "${LISTS}\${LIST}"
  WriteUninstaller "$INSTDIR\${STAGE}\uninstall.exe"
  ${IfThen} ${Errors} ${|} Call FailUnwritten ${|}
  SetOutPath "$INSTDIR"

  ; At each moment the folder's list names all of our files in it and no others, so a setup that is ended here can be run again.
  SetDetailsPrint none
  !insertmacro ForEachLine "$INSTDIR\${LIST}" RemoveFile
  StrCpy $R1 ""
  Call MakeRoom
  System::Call 'kernel32::MoveFileEx(t "$INSTDIR\${STAGE}\${LIST}", t "$INSTDIR\${LIST}", i 1) i .r0' ; 1: MOVEFILE_REPLACE_EXISTING
  ${IfThen} $0 = 0 ${|} Call FailUnwritten ${|}
  StrCpy $R1 ""
  Call MoveAllIn
  SetDetailsPrint both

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

; --- the uninstaller ---

Section "un.KafkaLab"
  SectionIn RO
  ${IfNot} ${FileExists} "$INSTDIR\${LIST}"
    SetErrorLevel ${EXIT_FOREIGN_FOLDER}
    Abort "$INSTDIR has no ${LIST}, which names the program's files. Nothing was removed."
  ${EndIf}
  Call un.RefuseWhileRunning
  SetOutPath "$TEMP"
  Call un.DeleteClustersIfAsked
  !insertmacro ForEachLine "$INSTDIR\${LIST}" un.RemoveFile
  Delete "$INSTDIR\${LIST}"
  RMDir "$INSTDIR"
  ; After a later setup into another folder, these are that one's.
  ReadRegStr $0 HKCU "${KEY}" "InstallLocation"
  ${If} $0 == $INSTDIR
    DeleteRegKey HKCU "${KEY}"
    DeleteRegKey HKCU "${TYPE_KEY}"
    ; The user may have given the suffix to another program since.
    ReadRegStr $0 HKCU "${SUFFIX_KEY}" ""
    ${IfThen} $0 == "${FILE_TYPE}" ${|} DeleteRegValue HKCU "${SUFFIX_KEY}" "" ${|}
    DeleteRegKey /ifempty HKCU "${SUFFIX_KEY}"
    System::Call 'shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)'
    Delete "$SMPROGRAMS\KafkaLab.lnk"
  ${EndIf}
SectionEnd

; The clusters are gone by now. Files that the user has put there stay, with the folders that hold them.
Section /o "un.Clusters and settings" DATA_SECTION
  Delete "${DATA}\window.ini"
  Delete "${DATA}\saved-items.json"
  Delete "${DATA}\Logs\kafkalab.log"
  Delete "${DATA}\Logs\kafkalab.old.log"
  RMDir "${DATA}\Logs"
  RMDir "${DATA}"
SectionEnd

; Only the program can tell a cluster's files from others. With -B Python writes no compiled modules, which the list would lack.
Function un.DeleteClustersIfAsked
  ${IfNotThen} ${SectionIsSelected} ${DATA_SECTION} ${|} Return ${|}
  nsExec::ExecToLog '"$INSTDIR\python\python.exe" -I -B -m kafkalab.app.remove_data --delete-clusters'
  Pop $0
  ${If} $0 != 0
    SetErrorLevel ${EXIT_CLUSTERS_LEFT}
    MessageBox MB_ICONEXCLAMATION "Some clusters could not be deleted. They stay in ${DATA}." /SD IDOK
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
