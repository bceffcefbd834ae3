/**
 * The system calls of WASI preview 1 for one node: a virtual clock, seeded randomness and the three standard streams.
 * There are no environment variables and no sockets. The root directory is always empty: a program may create files,
 * such as a log, but what it writes to them is discarded.
 *
 * The layouts and codes are those of https://github.com/WebAssembly/WASI/blob/wasi-0.1/preview1/docs.md.
 */
import { Buffer } from 'node:buffer';

/** The state of the machine that an instance sees. */
export interface System {
  /** The virtual time, in microseconds since the nodes started. */
  now: number;
  /** The bytes on stdin that have not been read yet. */
  readonly input: Uint8Array[];
  /** Whether reading from an empty stdin fails with EAGAIN instead of waiting. */
  isNonBlocking: boolean;
  /** Returns a view of the instance's current memory. */
  memory(): DataView;
  random(): number;
  /** Accounts for bytes other than output that a call is about to process. Throws if that exceeds a limit. */
  charge(bytes: number): void;
  /** Takes bytes for a file descriptor. They are valid only during the call. */
  write(fd: number, bytes: Uint8Array): void;
}

/** A system call that has to wait for input or for its deadline. */
export interface Blocked {
  /** In microseconds since the nodes started; Infinity if the call waits only for input. */
  readonly deadline: number;
  /** Tries again, and returns the call's result, or null if the call still has to wait. */
  retry(): number | null;
}

/** A system call. It returns an error number, which is 0 for success. */
export type SystemCall = (...parameters: never[]) => number | Blocked;

/** The system calls that can return `Blocked`. */
export const BLOCKING_CALLS: readonly string[] = ['fd_read', 'poll_oneoff'];

const ERRNO = { success: 0, again: 6, badf: 8, inval: 28, noent: 44, notsup: 58, spipe: 70 };
const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const ROOT = 3;
const DISCARDED = 4;
const FILE_TYPES = { characterDevice: 2, directory: 3, regularFile: 4 };
const NONBLOCK = 4;
const CREATE = 1;
const ABSOLUTE_TIME = 1;
const REALTIME = 0;
const EVENT = { clock: 0, read: 1, write: 2 };
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;
const IOVEC_BYTES = 8;
const FILESTAT_BYTES = 64;
const PROGRAM_NAME = Buffer.from('node\0');

/**
 * Returns a clock's reading when the nodes start, in nanoseconds. The wall clock starts on 2025-01-01. The other clocks
 * start at 1 s, because Go treats a reading of 0 as an error.
 */
function clockOrigin(clock: number): bigint {
  return clock === REALTIME ? 1_735_689_600_000_000_000n : 1_000_000_000n;
}

/** The calls that always have the same result, because nothing exists that they could act on. */
const FIXED_RESULTS = {
  success: `environ_get fd_advise fd_allocate fd_close fd_datasync fd_fdstat_set_rights fd_filestat_set_size
    fd_filestat_set_times fd_sync path_create_directory sched_yield`,
  noent: `path_filestat_get path_filestat_set_times path_link path_readlink path_remove_directory path_rename
    path_symlink path_unlink_file`,
  spipe: 'fd_pread fd_pwrite fd_seek fd_tell',
  notsup: 'fd_renumber proc_raise sock_accept sock_recv sock_send sock_shutdown',
} as const;

/** Creates all system calls of WASI preview 1, by name. `proc_exit` throws. */
export function createSystemCalls(system: System): Record<string, SystemCall> {
  const fixed = Object.entries(FIXED_RESULTS).flatMap(([errno, names]) =>
    names.split(/\s+/).map((name) => [name, () => ERRNO[errno as keyof typeof ERRNO]]),
  );
  return {
    ...Object.fromEntries(fixed),
    ...createProcessCalls(system),
    ...createFileCalls(system),
    ...createStreamCalls(system),
    poll_oneoff: (subscriptions: number, events: number, count: number, result: number) =>
      count === 0 ? ERRNO.inval : poll(system, { subscriptions, events, count, result }),
  };
}

function createProcessCalls(system: System): Record<string, SystemCall> {
  return {
    args_sizes_get(count: number, size: number) {
      store32(system, count, 1);
      return store32(system, size, PROGRAM_NAME.length);
    },
    args_get(pointers: number, text: number) {
      bytesAt(system, text, PROGRAM_NAME.length).set(PROGRAM_NAME);
      return store32(system, pointers, text);
    },
    environ_sizes_get(count: number, size: number) {
      store32(system, count, 0);
      return store32(system, size, 0);
    },
    clock_res_get: (_: number, result: number) => store64(system, result, 1000n),
    clock_time_get: (clock: number, _: bigint, result: number) =>
      store64(system, result, clockOrigin(clock) + BigInt(system.now) * 1000n),
    random_get(start: number, length: number) {
      const bytes = bytesAt(system, start, length);
      system.charge(length);
      for (let at = 0; at < length; at++) bytes[at] = 256 * system.random();
      return ERRNO.success;
    },
    proc_exit(status: number) {
      throw new Error(`the program exited with status ${status}`);
    },
  };
}

function createFileCalls(system: System): Record<string, SystemCall> {
  const fileType = (fd: number) =>
    fd < ROOT
      ? FILE_TYPES.characterDevice
      : fd === ROOT
        ? FILE_TYPES.directory
        : FILE_TYPES.regularFile;
  return {
    fd_prestat_get(fd: number, result: number) {
      if (fd !== ROOT) return ERRNO.badf;
      store32(system, result, 0);
      return store32(system, result + 4, '/'.length);
    },
    fd_prestat_dir_name(_: number, name: number) {
      bytesAt(system, name, 1).set(Buffer.from('/'));
      return ERRNO.success;
    },
    fd_fdstat_get(fd: number, result: number) {
      if (fd > DISCARDED) return ERRNO.badf;
      const flags = fd === STDIN && system.isNonBlocking ? NONBLOCK : 0;
      // The last 16 bytes grant all rights.
      bytesAt(system, result, 24)
        .fill(0xff)
        .set([fileType(fd), 0, flags, 0]);
      return ERRNO.success;
    },
    fd_fdstat_set_flags(fd: number, flags: number) {
      if (fd === STDIN) system.isNonBlocking = (flags & NONBLOCK) !== 0;
      return ERRNO.success;
    },
    fd_filestat_get(fd: number, result: number) {
      if (fd > DISCARDED) return ERRNO.badf;
      bytesAt(system, result, FILESTAT_BYTES).fill(0)[16] = fileType(fd);
      return ERRNO.success;
    },
    fd_readdir: (...parameters: number[]) => store32(system, parameters[4], 0),
    path_open(...parameters: number[]) {
      const { 4: openFlags, 8: result } = parameters;
      return openFlags & CREATE ? store32(system, result, DISCARDED) : ERRNO.noent;
    },
  };
}

function createStreamCalls(system: System): Record<string, SystemCall> {
  function bufferAt(iovecs: number, index: number): Uint8Array {
    const memory = system.memory();
    const at = iovecs + index * IOVEC_BYTES;
    system.charge(IOVEC_BYTES);
    return bytesAt(system, memory.getUint32(at, true), memory.getUint32(at + 4, true));
  }

  /** Reads at most one line, as a pipe may. */
  function read(iovecs: number, count: number, result: number): number | null {
    if (system.input.length === 0) return null;
    let rest = system.input.shift()!;
    const available = rest.length;
    for (let index = 0; index < count && rest.length > 0; index++) {
      const buffer = bufferAt(iovecs, index);
      buffer.set(rest.subarray(0, buffer.length));
      rest = rest.subarray(buffer.length);
    }
    if (rest.length > 0) system.input.unshift(rest);
    return store32(system, result, available - rest.length);
  }

  return {
    fd_read(fd: number, iovecs: number, count: number, result: number) {
      if (fd !== STDIN) return fd === DISCARDED ? store32(system, result, 0) : ERRNO.badf;
      const retry = () => read(iovecs, count, result);
      return retry() ?? (system.isNonBlocking ? ERRNO.again : { deadline: Infinity, retry });
    },
    fd_write(fd: number, iovecs: number, count: number, result: number) {
      if (fd !== STDOUT && fd !== STDERR && fd !== DISCARDED) return ERRNO.badf;
      let written = 0;
      for (let index = 0; index < count; index++) {
        const buffer = bufferAt(iovecs, index);
        system.write(fd, buffer);
        written += buffer.length;
      }
      return store32(system, result, written);
    },
  };
}

/** The parameters of `poll_oneoff`. All but `count` are addresses. */
type Poll = Readonly<Record<'subscriptions' | 'events' | 'count' | 'result', number>>;

function poll(system: System, { subscriptions, events, count, result }: Poll): number | Blocked {
  system.charge((count >>> 0) * (SUBSCRIPTION_BYTES + EVENT_BYTES));
  const memory = system.memory();
  const awaited: { userData: bigint; type: number; isInput: boolean; due: number }[] = [];
  let deadline = Infinity;
  for (let index = 0; index < count; index++) {
    const at = subscriptions + index * SUBSCRIPTION_BYTES;
    const type = memory.getUint8(at + 8);
    const clockOrFd = memory.getUint32(at + 16, true);
    const isInput = type === EVENT.read && clockOrFd === STDIN;
    // All other files are always ready.
    let due = isInput ? Infinity : system.now;
    if (type === EVENT.clock) {
      const timeout = memory.getBigUint64(at + 24, true);
      const isAbsolute = (memory.getUint16(at + 40, true) & ABSOLUTE_TIME) !== 0;
      // Round up to whole microseconds, so that a sleep never ends early.
      due = isAbsolute
        ? Math.ceil(Number(timeout - clockOrigin(clockOrFd)) / 1000)
        : system.now + Math.ceil(Number(timeout) / 1000);
    }
    awaited.push({ userData: memory.getBigUint64(at, true), type, isInput, due });
    deadline = Math.min(deadline, due);
  }

  function retry(): number | null {
    let ready = 0;
    for (const { userData, type, isInput, due } of awaited) {
      if (isInput ? system.input.length === 0 : due > system.now) continue;
      const at = events + ready++ * EVENT_BYTES;
      bytesAt(system, at, EVENT_BYTES).fill(0)[10] = type;
      store64(system, at, userData);
      if (isInput) store32(system, at + 16, system.input[0].length);
    }
    return ready === 0 ? null : store32(system, result, ready);
  }

  return retry() ?? { deadline, retry };
}

function bytesAt(system: System, start: number, length: number): Uint8Array {
  return new Uint8Array(system.memory().buffer, start, length);
}

/** Writes a result into memory, and returns success. */
function store32(system: System, address: number, value: number): number {
  system.memory().setUint32(address, value, true);
  return ERRNO.success;
}

function store64(system: System, address: number, value: bigint): number {
  system.memory().setBigUint64(address, value, true);
  return ERRNO.success;
}
