/** For tests: small WASI modules, built from AssemblyScript or from WebAssembly text, so that tests need no Go. */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

/** `npm ci` empties this folder, so it never has the output of another compiler. */
const CACHE = new URL('../../../node_modules/.cache/gossip-programs/', import.meta.url);

/** The system calls and the line handling that all programs below share. */
const RUNTIME = `
@external("wasi_snapshot_preview1", "fd_read")
declare function fd_read(fd: i32, iovecs: usize, count: i32, result: usize): i32;
@external("wasi_snapshot_preview1", "fd_write")
declare function fd_write(fd: i32, iovecs: usize, count: i32, result: usize): i32;
@external("wasi_snapshot_preview1", "poll_oneoff")
declare function poll_oneoff(subscriptions: usize, events: usize, count: i32, result: usize): i32;
@external("wasi_snapshot_preview1", "clock_time_get")
declare function clock_time_get(clock: i32, precision: i64, result: usize): i32;
@external("wasi_snapshot_preview1", "random_get")
declare function random_get(start: usize, length: i32): i32;
@external("wasi_snapshot_preview1", "proc_exit")
declare function proc_exit(status: i32): void;

const scratch = memory.data(128, 8);
const INPUT_BYTES = 65536;
const input = heap.alloc(INPUT_BYTES);
let id = "";

function readLine(): string {
  store<usize>(scratch, input);
  store<i32>(scratch, INPUT_BYTES, 4);
  fd_read(0, scratch, 1, scratch + 8);
  return String.UTF8.decodeUnsafe(input, load<i32>(scratch, 8));
}
function write(fd: i32, text: string): void {
  const bytes = String.UTF8.encode(text);
  store<usize>(scratch, changetype<usize>(bytes));
  store<i32>(scratch, bytes.byteLength, 4);
  fd_write(fd, scratch, 1, scratch + 8);
}
function log(text: string): void {
  write(2, text + "\\n");
}
function send(dest: string, fields: string): void {
  write(1, '{"src":"' + id + '","dest":"' + dest + '","body":{' + fields + '}}\\n');
}
function sleep(microseconds: i64): void {
  memory.fill(scratch, 0, 48);
  store<i64>(scratch, microseconds * 1000, 24);
  poll_oneoff(scratch, scratch + 48, 1, scratch + 80);
}
function now(): i64 {
  clock_time_get(1, 0, scratch);
  return load<i64>(scratch) / 1000;
}
function random(): u8 {
  random_get(scratch, 1);
  return load<u8>(scratch);
}
function between(line: string, before: string, after: string): string {
  const start = line.indexOf(before) + before.length;
  return line.substring(start, line.indexOf(after, start));
}
`;

/**
 * For tests: builds a program that floods items along its topology. It logs each new item to stderr.
 *
 * @param onItem AssemblyScript that runs before a node forwards a new `item`, which it got `from` an address. It may
 * use `id`, and the functions of `RUNTIME`
 * @param declaration the `gossip` field of its `init_ok`
 * @param onLine AssemblyScript that runs before a node handles a `line` of some `type`
 */
export async function floodModule(
  onItem = '',
  declaration?: object,
  onLine = '',
): Promise<Uint8Array> {
  const gossip = declaration === undefined ? '' : `,"gossip":${JSON.stringify(declaration)}`;
  const source = `${RUNTIME}
    let peers: string[] = [];
    const items: string[] = [];
    function forward(item: string, from: string): void {
      log("got " + item + " from " + from);
      ${onItem};
      items.push(item);
      for (let at = 0; at < peers.length; at++) {
        if (peers[at] != from) send(peers[at], '"type":"broadcast","message":' + item + ',"ttl":0');
      }
    }
    while (true) {
      const line = readLine();
      const type = between(line, '"type":"', '"');
      const from = between(line, '"src":"', '"');
      ${onLine};
      if (type == "init") {
        id = between(line, '"node_id":"', '"');
        send(from, ${JSON.stringify(`"type":"init_ok"${gossip}`)});
      } else if (type == "topology") {
        const list = between(line, '"' + id + '":[', ']');
        if (list != "") peers = list.replaceAll('"', "").split(",");
      } else if (type == "read") {
        send(from, '"type":"read_ok","messages":[' + items.join(",") + ']');
      } else if (type == "broadcast") {
        const item = between(line, '"message":', ',');
        if (!items.includes(item)) forward(item, from);
      }
    }`;
  return buildOnce(compile, source);
}

/** For tests: assembles a module from the WebAssembly text format. */
export function moduleFromText(text: string): Promise<Uint8Array> {
  return buildOnce(assemble, text);
}

/** Keeps modules on disk, because loading the compiler alone takes longer than most tests. */
async function buildOnce(build: typeof compile, source: string): Promise<Uint8Array> {
  const file = new URL(createHash('sha256').update(`${build}${source}`).digest('hex'), CACHE);
  if (existsSync(file)) return new Uint8Array(readFileSync(file));
  const bytes = await build(source);
  // Another process must never read half of a module.
  const draft = new URL(randomUUID(), CACHE);
  try {
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(draft, bytes);
    renameSync(draft, file);
  } catch {
    // The checkout is read-only, or on Windows, another process has the same module open.
  }
  return bytes;
}

async function compile(source: string): Promise<Uint8Array> {
  const { compileString } = await import('assemblyscript/asc');
  const options = { exportStart: '_start', use: 'abort=', runtime: 'stub' };
  const { binary, stderr } = await compileString(source, options);
  if (!binary) throw new Error(stderr.toString());
  return binary;
}

async function assemble(text: string): Promise<Uint8Array> {
  const { default: binaryen } = await import('assemblyscript/binaryen');
  const module = binaryen.parseText(text);
  const { Features } = binaryen;
  module.setFeatures(
    Features.Atomics | Features.BulkMemory | Features.BulkMemoryOpt | Features.SIMD128,
  );
  const bytes = module.emitBinary();
  module.dispose();
  return bytes;
}
