import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { filesBelow, gossip } from '../command.fixture.ts';

/** A simulation with a custom strategy that writes a file when it runs. */
export interface Marked {
  /** The folder with the strategy first.js and the graph ring.txt. The test must remove it. */
  readonly folder: string;
  /** The file that the strategy writes. It does not exist yet. */
  readonly mark: string;
  /** The results by key. The folder does not contain them. */
  readonly objects: Readonly<Record<string, string>>;
  /** The first folder in these keys. */
  readonly top: string;
}

/** For tests that custom code runs only on request: runs such a simulation. */
export async function runMarked(): Promise<Marked> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-marked-'));
  const mark = join(folder, 'mark');
  const results = join(folder, 'results');
  writeFileSync(join(folder, 'ring.txt'), 'ann bob\nbob cid\ncid ann\n');
  writeFileSync(
    join(folder, 'first.js'),
    `import { writeFileSync } from 'node:fs'; writeFileSync(${JSON.stringify(mark)}, '');
export default { summary: 's', measures: [], parameters: {}, weigh(view, _, out) { out.fill(1); } };`,
  );
  const args = [
    '--strategies',
    folder,
    '--algorithm',
    'first',
    '--repetitions',
    '2',
    '--seed',
    '1',
  ];
  const { stderr } = await gossip('run', join(folder, 'ring.txt'), ...args, '--results', results);
  if (!existsSync(mark)) throw new Error(`the strategy was not run: ${stderr}`);
  const objects = filesBelow(results);
  for (const path of [mark, results]) rmSync(path, { recursive: true });
  return { folder, mark, objects, top: Object.keys(objects)[0].split('/')[0] };
}
