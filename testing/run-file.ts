/** Runs the test files that testing/run.ts names, one after the other. */
import module from 'node:module';
import { resolve } from 'node:path';
import { run } from 'uvu/run';
import { patchDenoHttp2 } from '../src/server/http/deno-http2.ts';

// Tests open HTTP/2 servers and clients of their own.
patchDenoHttp2();

process.on('message', async (file: string) => {
  // uvu keeps the suites of all files in this variable, and would run those of the previous file again.
  Object.assign(globalThis, { UVU_QUEUE: [] });
  const before = process.cpuUsage();
  await run([{ name: file, file: resolve(file) }]);
  const { user, system } = process.cpuUsage(before);
  console.log(`  CPU:       ${Math.round((user + system) / 1000)} ms`);
  // Flushes the compile cache, so that threads and processes of later files can use it.
  module.flushCompileCache?.();
});
