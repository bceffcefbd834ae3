/** Runs commands in this process, and reads only their exit codes and output. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { shellWord } from '../../../src/base/text/index.ts';
import type { Answer, Candidate, Check, Row, Run, Verdict } from './answer.ts';
import { type Request, toArguments } from './request.ts';

/** The command line of a checkout. */
export type Cli = (...args: string[]) => Promise<{ code: number; stdout: string; stderr: string }>;

/** Thrown if a command rejects its input, as it may for random settings. */
export class Refusal extends Error {}

export type Client = ReturnType<typeof createClient>;

const BAD_INPUT = 2;
const VERDICTS: Readonly<Record<number, Verdict>> = { 0: 'meets', 1: 'fails', 3: 'undecided' };

/** Creates the client for one request, which writes its files into `folder`. */
export function createClient(cli: Cli, folder: string) {
  const commands: string[] = [];
  const accepted: Request[] = [];
  const diagram = ['--diagram', join(folder, 'violation.svg')];
  const trace = join(folder, 'trace.jsonl');
  const results = () => ['--results', join(folder, `${commands.length}`)];

  async function execute(
    command: string,
    request: Request,
    files: readonly string[],
    ...graphs: string[]
  ) {
    const args = [command, ...graphs, ...toArguments(request)];
    commands.push(`gossip ${args.map(shellWord).join(' ')}`);
    const { code, stdout, stderr } = await cli(...args, ...files, '--jobs=1', '--format=json');
    if (code === BAD_INPUT) throw new Refusal(stderr.trim());
    assert(code in VERDICTS && stdout !== '', `the command crashed: ${stderr}`);
    accepted.push(request);
    return { code, stderr, json: JSON.parse(stdout) };
  }

  return {
    commands,
    accepted,
    async run(request: Request): Promise<{ rows: Row[]; notices: string }> {
      const { json, stderr } = await execute('run', request, results());
      return { rows: json.rows, notices: stderr };
    },
    /** Returns the exported runs of a simulation, and the file in which the first is traced. */
    async listRuns(request: Request, { isTraced = false } = {}) {
      const stored = results();
      await execute('run', request, [
        ...stored,
        ...(isTraced ? ['--trace', trace, '--trace-all'] : []),
      ]);
      const { code, stdout, stderr } = await cli('results', stored[1], '--format=json');
      assert(code === 0, stderr);
      return { runs: JSON.parse(stdout) as Run[], trace };
    },
    async compare(request: Request): Promise<Candidate> {
      const { json } = await execute('compare', request, results());
      return json.choice.cases[0].candidates[0];
    },
    async answer(request: Request): Promise<Answer> {
      return (await execute('compare', request, results())).json.answer;
    },
    /** Generates a graph, and returns its file. */
    async generate(args: readonly string[]): Promise<string> {
      const file = join(folder, 'generated.gexf');
      commands.push(`gossip generate ${args.join(' ')} --output generated.gexf --force`);
      const { code, stderr } = await cli('generate', ...args, '--output', file, '--force');
      assert(code === 0, stderr);
      return file;
    },
    /** Returns the headline of a comparison on a graph's file. */
    async rank(graph: string, request: Request): Promise<string[]> {
      const { json } = await execute('compare', request, results(), graph);
      return json.answer.headline;
    },
    async check(request: Request, { isTraced = false } = {}) {
      const files = [...results(), ...diagram, ...(isTraced ? ['--trace', trace] : [])];
      const { code, json } = await execute('run', request, files);
      return { ...readCheck(json.check, code), row: json.rows[0] as Row, trace };
    },
    async fuzz(request: Request): Promise<Check> {
      const { code, json } = await execute('fuzz', request, diagram);
      return readCheck(json, code);
    },
  };
}

/** Takes the verdict from the exit code, which earlier versions have too. */
function readCheck(check: Check, code: number): Check {
  const verdict = VERDICTS[code];
  assert((check.verdict ?? verdict) === verdict, `"${check.verdict}" has the exit code ${code}`);
  const error = check.violations.find(({ kind }) => kind === 'error');
  assert(error === undefined, `the protocol crashed: ${error?.text}`);
  return { ...check, verdict };
}
