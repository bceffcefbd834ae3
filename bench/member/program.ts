import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** A process that reads lines, and answers some with a line of JSON. */
export interface Program {
  readonly child: ChildProcess;
  tell(line: string): void;
  ask<Answer>(line: string): Promise<Answer>;
}

export function startProgram([program, ...args]: readonly string[]): Program {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const tell = (line: string): void => void child.stdin.write(`${line}\n`);
  // The next question reports it.
  child.stdin.on('error', () => {});
  async function ask<Answer>(line: string): Promise<Answer> {
    tell(line);
    const { done, value } = await lines.next();
    if (done) throw new Error(`this command has ended: ${program} ${args.join(' ')}`);
    return JSON.parse(value);
  }
  return { child, tell, ask };
}
