/**
 * `npm test [TEXT…]`: runs the test files whose paths contain one of the texts (default: all of src/; those in e2e/
 * take long). It uses one process more than there are cores, since many tests wait. Each process runs several files,
 * one after the other. The output of a file is printed only if it fails. To run a single file: `node FILE`.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { globSync, statSync } from 'node:fs';
import { availableParallelism, homedir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';

/** The last lines of uvu's output for a file. */
const SUMMARY = /Total: +(\d+)\s+Passed: +(\d+)\s+Skipped: +(\d+)\s+Duration: +.+\n/;
/**
 * The compile cache of Node, as in bin/gossip.js. Without it, short tests would spend most of their time on loading.
 */
const { XDG_CACHE_HOME = `${homedir()}/.cache` } = process.env;
const compiled = `${XDG_CACHE_HOME}/gossip`;
/** How long a process may take to exit after its last test, in milliseconds. */
const PATIENCE = 10_000;
const texts = process.argv.length > 2 ? process.argv.slice(2) : ['src/'];
/**
 * Deno 2.9 may crash when an HTTP/2 connection closes (github.com/denoland/deno/issues/36788). Such a file runs once
 * more.
 */
const CRASHED = 'Deno' in globalThis ? /SIGSEGV|SIGABRT/ : null;
const again = new Set<string>();
const total = { files: 0, tests: 0, passed: 0, skipped: 0 };
const failed: string[] = [];
const begin = performance.now();

// Long files are first, since otherwise one of them could run alone at the end.
const files = globSync('{src,e2e}/**/*.test.ts')
  // Windows separates folders by backslashes.
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => texts.some((text) => file.includes(text)))
  .map((file) => ({ file, size: statSync(file).size }))
  .sort((a, b) => b.size - a.size)
  .map(({ file }) => file);
const all = files.length;
if (all === 0) {
  console.error(`no test file has ${texts.join(' or ')} in its path`);
  process.exit(2);
}

await Promise.all(Array.from({ length: Math.min(availableParallelism() + 1, all) }, takeFiles));

console.log(`\n  Total:     ${total.tests}`);
console.log(`  Passed:    ${total.passed}`);
console.log(`  Skipped:   ${total.skipped}`);
console.log(`  Duration:  ${secondsSince(begin)} s`);
for (const file of failed) console.log(`\n  failed: npm test -- ${file}`);
process.exitCode = failed.length === 0 ? 0 : 1;

/** Runs files one after the other until none is left. If the process exits early, a new one continues. */
async function takeFiles(): Promise<void> {
  while (files.length > 0) {
    const child = fork(fileURLToPath(new URL('run-file.ts', import.meta.url)), {
      silent: true,
      // Tests must not use the user's cache of measures.
      env: { ...process.env, NODE_COMPILE_CACHE: compiled, GOSSIP_CACHE: '' },
    });
    const ended = once(child, 'exit').then(([code, signal]) => `ended with ${signal ?? code}`);
    let said = '';
    let hear = () => {};
    for (const stream of [child.stdout!, child.stderr!]) {
      stream.setEncoding('utf8').on('data', (text) => {
        said += text;
        hear();
      });
    }
    const summary = () =>
      new Promise<RegExpExecArray>((resolve) => {
        hear = () => {
          const found = SUMMARY.exec(stripVTControlCharacters(said));
          if (found !== null) resolve(found);
        };
      });
    while (files.length > 0 && child.connected) {
      const file = files.shift()!;
      const began = performance.now();
      said = '';
      child.send(file);
      const end = await Promise.race([summary(), ended]);
      if (typeof end === 'string' && CRASHED?.test(end) && !again.has(file)) {
        again.add(file);
        files.unshift(file);
        break;
      }
      if (typeof end === 'string') said += `\nthe process ${end} before the tests did\n`;
      count(file, typeof end === 'string' ? [1, 0, 0] : end.slice(1).map(Number), began, said);
    }
    if (child.connected) child.disconnect();
    // A failed test may leave servers that would keep the process alive.
    const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE);
    await ended;
    clearTimeout(timer);
  }
}

/** Counts the tests of a file and prints the result. */
function count(file: string, [tests, passed, skipped]: number[], began: number, said: string) {
  total.files++;
  total.tests += tests;
  total.passed += passed;
  total.skipped += skipped;
  const good = tests === passed;
  if (!good) failed.push(file);
  const place = `${String(total.files).padStart(String(all).length)}/${all}`;
  const time = `${passed}/${tests}, ${secondsSince(began)} s`;
  console.log(`${place} ${good ? 'ok  ' : 'FAIL'} ${file} (${time})`);
  if (!good) console.log(said);
}

function secondsSince(time: number): string {
  return ((performance.now() - time) / 1000).toFixed(1);
}
