/**
 * `npm test [TEXT…]`: runs the test files whose paths contain one of the texts (default: all of src/; those in e2e/
 * take long). It uses one process more than there are cores, since many tests wait. The output of a file is printed only
 * if it fails, except for the reasons of skipped tests. GOSSIP_TEST_TIMEOUT is the time limit of each file, in seconds. To
 * run a single file: `node FILE`.
 */
import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { type FileResult, startTestProcess, type TestProcess } from './test-process.ts';

const MAX_TIMEOUT_SECONDS = 86_400;
const MAX_LISTED_COSTS = 10;

const timeoutSeconds = Number(process.env.GOSSIP_TEST_TIMEOUT || 600);
if (!(timeoutSeconds > 0 && timeoutSeconds <= MAX_TIMEOUT_SECONDS)) {
  console.error(
    `GOSSIP_TEST_TIMEOUT must be a positive number of seconds, at most ${MAX_TIMEOUT_SECONDS}`,
  );
  process.exit(2);
}
const texts = process.argv.length > 2 ? process.argv.slice(2) : ['src/'];
const total = { files: 0, tests: 0, passed: 0, skipped: 0 };
const failed: string[] = [];
const costs: { file: string; cpuMs: number }[] = [];
const begin = performance.now();

const files = globSync('{src,e2e}/**/*.test.ts')
  // Windows separates folders by backslashes.
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => texts.some((text) => file.includes(text)))
  .sort();
const all = files.length;
if (all === 0) {
  console.error(`no test file has ${texts.join(' or ')} in its path`);
  process.exit(2);
}

const processes = Math.min(availableParallelism() + 1, all);
const firstFiles = Array.from(
  { length: processes },
  (_, index) => files[Math.floor((index * all) / processes)],
);
await Promise.all(firstFiles.map(runFilesFrom));

if (all > MAX_LISTED_COSTS) {
  console.log('\n  Most CPU time, with threads but without child processes:');
  for (const { file, cpuMs } of costs.sort((a, b) => b.cpuMs - a.cpuMs).slice(0, MAX_LISTED_COSTS))
    console.log(`${(cpuMs / 1000).toFixed(1).padStart(8)} s  ${file}`);
}
console.log(`\n  Total:     ${total.tests}`);
console.log(`  Passed:    ${total.passed}`);
console.log(`  Skipped:   ${total.skipped}`);
console.log(`  Duration:  ${secondsSince(begin)} s`);
const selection = process.env.GOSSIP_RUNS ? `GOSSIP_RUNS=${process.env.GOSSIP_RUNS} ` : '';
const command = 'Deno' in globalThis ? 'deno task test' : 'npm test --';
for (const file of failed) console.log(`\n  failed: ${selection}${command} ${file}`);
process.exitCode = failed.length === 0 ? 0 : 1;

/**
 * Runs the files from `first` on, and then the remaining ones backward. A process thus stays in a few folders, whose code
 * it has already loaded and optimized.
 */
async function runFilesFrom(first: string): Promise<void> {
  let child: TestProcess | undefined;
  while (files.length > 0) {
    // If none is left from `first` on, the index -1 selects the last file.
    const next = files.findIndex((file) => file >= first);
    const [file] = files.splice(next, 1);
    const began = performance.now();
    child ??= startTestProcess();
    const result = await child.run(file, timeoutSeconds);
    if (result.failure !== undefined) {
      await child.close();
      child = undefined;
    }
    report(file, result, began);
  }
  await child?.close();
}

/** Counts the tests of a file and prints the result. */
function report(file: string, result: FileResult, began: number): void {
  const { tests, passed, skipped, output, failure } = result;
  costs.push({ file, cpuMs: result.cpuMs });
  total.files++;
  total.tests += tests;
  total.passed += passed;
  total.skipped += skipped;
  const good = tests === passed;
  if (!good) failed.push(file);
  const place = `${String(total.files).padStart(String(all).length)}/${all}`;
  const time = `${passed}/${tests}, ${secondsSince(began)} s`;
  console.log(`${place} ${good ? 'ok  ' : 'FAIL'} ${file} (${time})`);
  if (failure !== undefined) console.log(`${file} did not finish: ${failure}`);
  if (!good) console.log(output);
  else for (const line of output.match(/^skip .*/gm) ?? []) console.log(line);
}

function secondsSince(time: number): string {
  return ((performance.now() - time) / 1000).toFixed(1);
}
