/**
 * SIGINT and SIGTERM. The runtime drops a signal that it has caught if the last listener is removed before the event
 * loop delivers it, so a process that catches them once catches them until it exits. From then on, a signal waits while
 * the main thread is blocked, and work that may take long or never return belongs in a thread: see `mustNotBlock`.
 */
import { constants } from 'node:os';
import { mayUseThreads } from './threads.ts';

/** The signals that ask a command to stop. */
export type StopSignal = 'SIGINT' | 'SIGTERM';

const handlers = new Set<(name: StopSignal) => void>();
const onInterrupt = (): void => deliver('SIGINT');
const onTerminate = (): void => deliver('SIGTERM');
let isCatching = false;

/** Begins to catch signals. One that no handler is waiting for exits the process. */
export function catchSignals(): void {
  if (isCatching) return;
  isCatching = true;
  process.on('SIGINT', onInterrupt).on('SIGTERM', onTerminate);
}

function deliver(name: StopSignal): void {
  if (handlers.size === 0) process.exit(exitCodeOfSignal(name));
  for (const handler of [...handlers]) handler(name);
}

/** Calls a handler for each signal that is caught, until the returned function is called. */
export function handleSignals(handler: (name: StopSignal) => void): () => void {
  handlers.add(handler);
  return () => handlers.delete(handler);
}

/**
 * Call this before a command's answer, which is its last work. Deno blocks while a pipe is full, so there the signals get
 * their default action back. One that is dropped at this moment only lets the command finish.
 */
export function prepareLastOutput(): void {
  if (!('Deno' in globalThis) || !isCatching || hasSignalHandler() || process.pid === 1) return;
  isCatching = false;
  process.off('SIGINT', onInterrupt).off('SIGTERM', onTerminate);
}

/** Whether a signal would now reach a handler. */
export function hasSignalHandler(): boolean {
  return handlers.size > 0;
}

/** Whether long work must move to another thread, because this one catches signals. */
export function mustNotBlock(): boolean {
  return isCatching && mayUseThreads();
}

/** Returns the exit code that shells report for a signal: 128 plus its number. */
export function exitCodeOfSignal(name: StopSignal): number {
  return 128 + constants.signals[name];
}
