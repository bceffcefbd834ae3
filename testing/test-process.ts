import { fork } from 'node:child_process';
import { homedir } from 'node:os';
import { finished } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';

/** The result of a test file. A file that does not finish counts as one failed test. */
export interface FileResult {
  readonly tests: number;
  readonly passed: number;
  readonly skipped: number;
  /** The CPU time of its process and threads, without child processes. 0 if the file did not finish. */
  readonly cpuMs: number;
  readonly output: string;
  /** Why the file did not finish. Its process cannot run another file then. */
  readonly failure?: string;
}

/** A process that runs test files one after the other, so that they share the time to load the source. */
export interface TestProcess {
  run(file: string, timeoutSeconds: number): Promise<FileResult>;
  close(): Promise<void>;
}

/** The last lines of uvu's output for a file, and the line that run-file.ts adds. */
const SUMMARY =
  /Total: +(\d+)\s+Passed: +(\d+)\s+Skipped: +(\d+)\s+Duration: +.+?CPU: +(\d+) ms\n/s;
/** How long a process may take to exit after its last test. */
const EXIT_TIMEOUT_MS = 10_000;
/** How long to wait for the last output of a process. Its own children may keep the pipes open. */
const OUTPUT_TIMEOUT_MS = 1000;
// With SHELL, commands are quoted for sh on Windows too, as tests expect them.
const { XDG_CACHE_HOME = `${homedir()}/.cache`, SHELL = 'sh' } = process.env;

/** Starts a process for test files, on the runtime of this one. */
export function startTestProcess(): TestProcess {
  const child = fork(fileURLToPath(new URL('run-file.ts', import.meta.url)), {
    silent: true,
    // Tests share the compile cache of bin/gossip.js, but must not use the user's cache of measures.
    env: {
      ...process.env,
      NODE_COMPILE_CACHE: `${XDG_CACHE_HOME}/gossip`,
      GOSSIP_CACHE: '',
      SHELL,
    },
  });
  const streams = [child.stdout!, child.stderr!];
  const drained = Promise.allSettled(streams.map((stream) => finished(stream)));
  const exited = new Promise<string>((resolve) => {
    child.once('exit', async (code, signal) => {
      const timer = setTimeout(() => {
        for (const stream of streams) stream.destroy();
      }, OUTPUT_TIMEOUT_MS);
      await drained;
      clearTimeout(timer);
      resolve(`its process ended with ${signal ?? `exit code ${code}`}`);
    });
  });
  let output = '';
  let onSummary = (_counts: number[]): void => {};
  for (const stream of streams) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      const summary = SUMMARY.exec(stripVTControlCharacters(output));
      if (summary !== null) onSummary(summary.slice(1).map(Number));
    });
  }

  return {
    async run(file, timeoutSeconds) {
      const { promise, resolve } = Promise.withResolvers<number[] | string>();
      output = '';
      onSummary = resolve;
      const timer = setTimeout(() => {
        resolve(`it took more than ${timeoutSeconds} s (GOSSIP_TEST_TIMEOUT)`);
        child.kill('SIGKILL');
      }, 1000 * timeoutSeconds);
      // Sending fails if the process is dying, which `exited` reports.
      child.send(file, () => {});
      const end = await Promise.race([promise, exited]);
      clearTimeout(timer);
      if (typeof end === 'string')
        return { tests: 1, passed: 0, skipped: 0, cpuMs: 0, output, failure: end };
      const [tests, passed, skipped, cpuMs] = end;
      return { tests, passed, skipped, cpuMs, output };
    },

    async close() {
      if (child.connected) child.disconnect();
      // A failed test may leave servers that would keep the process alive.
      const timer = setTimeout(() => child.kill('SIGKILL'), EXIT_TIMEOUT_MS);
      await exited;
      clearTimeout(timer);
    },
  };
}
