/**
 * node bench/silent-callers.ts COUNT ADDRESS…: opens COUNT connections to each address without sending anything. Prints
 * how many were opened and how many of these the other side has closed. Keeps the rest open until standard input
 * closes.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseAddress } from '../src/server/address.ts';

/** Numbers of opened and closed connections. */
export interface SilentSaid {
  readonly opened: number;
  readonly closed: number;
}

/** A process with open connections that send nothing. */
export interface SilentCallers {
  /** The numbers after all connections are opened; null before. */
  said(): SilentSaid | null;
  /** Closes the connections. */
  leave(): Promise<void>;
}

/** Connections between two pauses, and the pause in milliseconds. This is as fast as a host accepts them. */
const AT_A_TIME = 100;
const PAUSE = 10;
/** Time after the last connection until the server has closed the excess ones, in milliseconds. */
const SETTLED = 500;

/** Opens COUNT connections to each address from another process. */
export function startCallers(count: number, addresses: readonly string[]): SilentCallers {
  const program = [fileURLToPath(import.meta.url), String(count), ...addresses];
  const child = spawn(process.execPath, program, { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  let said: SilentSaid | null = null;
  createInterface(child.stdout).once('line', (line) => {
    said = JSON.parse(line);
  });
  return {
    said() {
      if (child.exitCode !== null) throw new Error(`the callers ended with ${child.exitCode}`);
      return said;
    },
    async leave() {
      child.stdin.end();
      await ended;
    },
  };
}

async function openAll(count: number, addresses: readonly string[]): Promise<SilentSaid> {
  let opened = 0;
  let closed = 0;
  let failed = 0;
  const open = (address: string) => {
    const socket = connect(parseAddress(address));
    let isOpen = false;
    socket.on('connect', () => {
      isOpen = true;
      opened++;
    });
    socket.on('close', () => {
      if (isOpen) closed++;
      else failed++;
    });
    // The close event follows.
    socket.on('error', () => {});
    socket.resume();
  };
  for (let i = 1; i <= count; i++) {
    addresses.forEach(open);
    if (i % AT_A_TIME === 0) await sleep(PAUSE);
  }
  while (opened + failed < count * addresses.length) await sleep(PAUSE);
  await sleep(SETTLED);
  return { opened, closed };
}

if (import.meta.main) {
  const [count, ...addresses] = process.argv.slice(2);
  process.stdin.on('end', () => process.exit()).resume();
  console.log(JSON.stringify(await openAll(Number(count), addresses)));
}
