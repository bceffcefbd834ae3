/** Live runs through the command line, and what they store. */
import { execFile, spawn } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs, promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { commandLine } from '../../../src/apps/cli/command.fixture.ts';
import type { TraceHead } from '../../../src/simulator/engine/live/trace.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { rowsOf } from '../../simulator/real-libraries/simulate.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { repetitions: { type: 'string', default: '5' } },
});
/** The arguments of this program, apart from --repetitions. */
export const ARGUMENTS = positionals;

/** The first line of a trace, and its rows. */
export interface StoredTrace extends TraceHead {
  facts(): Record<string, string>[];
}

/** The output and the results of a command with one simulation. */
export interface Measurement {
  readonly stdout: string;
  /** The rows of runs.csv. */
  readonly runs: readonly Record<string, string>[];
  readonly traces: readonly StoredTrace[];
}

/** Prints and runs a command, with the repetitions that this program was given. Throws if it fails. */
export async function measure(command: string): Promise<Measurement> {
  const words = `${command} --repetitions ${values.repetitions} --seed 1`;
  console.log(`\ngossip ${words}`);
  const cwd = temporaryFolder();
  const [program, args] = commandLine(...words.split(' '), '--results', cwd);
  const { stdout } = await promisify(execFile)(program, args);
  const read = (path: string) => readFileSync(join(cwd, path));
  const paths = globSync('**/*_trace.csv.gz', { cwd });
  return {
    stdout,
    runs: rowsOf(String(read(globSync('*/runs.csv', { cwd })[0]))),
    traces: paths.map((path) => traceOf(read(path))),
  };
}

function traceOf(bytes: Buffer): StoredTrace {
  const text = String(gunzipSync(bytes));
  const head = JSON.parse(text.slice('# '.length, text.indexOf('\n')));
  return { ...head, facts: () => rowsOf(text.replace(/^#.*\n/gm, '')) };
}

/**
 * Starts `gossip host`, which ends with this process. Returns its address for the runner.
 *
 * @param wrapper the start of the command line
 */
export async function startHost(address: string, wrapper: readonly string[] = []): Promise<string> {
  const flags = `host --with-parent --no-token --host ${address} --port 0 --peer-port 0`;
  const [program, ...args] = [...wrapper, ...commandLine(...flags.split(' ')).flat()];
  const child = spawn(program, args);
  let said = '';
  child.on('error', ({ message }) => (said += message));
  child.stderr.on('data', (text) => (said += text));
  for await (const line of createInterface({ input: child.stdout })) {
    return `${address}:${JSON.parse(line).port}`;
  }
  throw new Error(`${program} did not start a host: ${said}`);
}

/** Prints a line of a table. Numbers have two decimals. */
export function row(name: string, ...cells: (string | number)[]): void {
  const texts = cells.map((cell) => (typeof cell === 'number' ? cell.toFixed(2) : cell));
  console.log(`  ${name.padEnd(20)}${texts.map((text) => text.padStart(14)).join('')}`);
}

/** Prints how well the hosts have kept time. Returns the number of late runs. */
export function tellLateness({ runs }: Measurement): number {
  const late = runs.filter(({ is_late }) => is_late === '1').length;
  const each = (column: string) => runs.map((run) => Number(run[column]).toFixed(1)).join(', ');
  console.log(
    `  late: ${late} of ${runs.length} runs; lateness in ms: p99 ${each('lateness_p99_ms')}; max ${each('lateness_max_ms')}`,
  );
  return late;
}
