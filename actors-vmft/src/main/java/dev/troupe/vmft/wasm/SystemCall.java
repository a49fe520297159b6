package dev.troupe.vmft.wasm;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.Import;
import run.endive.wasm.types.ValType;

/**
 * The functions of WASI preview 1. A guest may import all of them, as its library does whether or
 * not they are called.
 */
enum SystemCall {
  ARGS_GET("ii"),
  ARGS_SIZES_GET("ii"),
  ENVIRON_GET("ii"),
  ENVIRON_SIZES_GET("ii"),
  CLOCK_RES_GET("ii"),
  CLOCK_TIME_GET("ili"),
  FD_ADVISE("illi"),
  FD_ALLOCATE("ill"),
  FD_CLOSE("i"),
  FD_DATASYNC("i"),
  FD_FDSTAT_GET("ii"),
  FD_FDSTAT_SET_FLAGS("ii"),
  FD_FDSTAT_SET_RIGHTS("ill"),
  FD_FILESTAT_GET("ii"),
  FD_FILESTAT_SET_SIZE("il"),
  FD_FILESTAT_SET_TIMES("illi"),
  FD_PREAD("iiili"),
  FD_PRESTAT_GET("ii"),
  FD_PRESTAT_DIR_NAME("iii"),
  FD_PWRITE("iiili"),
  FD_READ("iiii"),
  FD_READDIR("iiili"),
  FD_RENUMBER("ii"),
  FD_SEEK("ilii"),
  FD_SYNC("i"),
  FD_TELL("ii"),
  FD_WRITE("iiii"),
  PATH_CREATE_DIRECTORY("iii"),
  PATH_FILESTAT_GET("iiiii"),
  PATH_FILESTAT_SET_TIMES("iiiilli"),
  PATH_LINK("iiiiiii"),
  PATH_OPEN("iiiiillii"),
  PATH_READLINK("iiiiii"),
  PATH_REMOVE_DIRECTORY("iii"),
  PATH_RENAME("iiiiii"),
  PATH_SYMLINK("iiiii"),
  PATH_UNLINK_FILE("iii"),
  POLL_ONEOFF("iiii"),
  PROC_EXIT("i"),
  PROC_RAISE("i"),
  SCHED_YIELD(""),
  RANDOM_GET("ii"),
  SOCK_ACCEPT("iii"),
  SOCK_RECV("iiiiii"),
  SOCK_SEND("iiiii"),
  SOCK_SHUTDOWN("ii");

  /** A letter for each parameter: i has 32 bits, l has 64. */
  private final String parameters;

  SystemCall(String parameters) {
    this.parameters = parameters;
  }

  static Optional<SystemCall> of(Import function) {
    return Arrays.stream(values())
        .filter(call -> function.module().equals("wasi_snapshot_preview1"))
        .filter(call -> call.name().toLowerCase(Locale.ROOT).equals(function.name()))
        .findFirst();
  }

  FunctionType type() {
    return FunctionType.of(
        parameters.chars().mapToObj(letter -> letter == 'i' ? ValType.I32 : ValType.I64).toList(),
        this == PROC_EXIT ? List.of() : List.of(ValType.I32));
  }
}
