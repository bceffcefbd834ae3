import { inputError } from '../../base/errors/index.ts';
import type { RunPlace } from './layout.ts';
import {
  decodeObjectText,
  parseRecord,
  type RowForm,
  type RunName,
  type RunRecord,
  recordLine,
} from './run-record.ts';

/**
 * Several runs of a simulation on one graph that are stored in one object. `first` and `last` are 1-based positions
 * among the graph's runs, ordered by execution and then by repetition.
 */
export interface RunBlock {
  readonly folder: string;
  readonly graph: string;
  readonly first: number;
  readonly last: number;
}

const KEY = /^([^/]+)\/_gossip\/([^/]+)\/runs-([1-9]\d{0,9})-([1-9]\d{0,9})\.jsonl$/;

/** Returns the key of a block. */
export function blockKey({ folder, graph, first, last }: RunBlock): string {
  return `${folder}/_gossip/${graph}/runs-${first}-${last}.jsonl`;
}

/** Returns the block with this key, or null if it is the key of another object. The inverse of blockKey. */
export function parseBlockKey(key: string): RunBlock | null {
  const match = KEY.exec(key);
  if (match === null) return null;
  const [, folder, graph, first, last] = match;
  const block = { folder, graph, first: Number(first), last: Number(last) };
  return block.first <= block.last ? block : null;
}

/**
 * Returns the block that contains the run at a 1-based position. `runs` is the total number of runs on the graph. Each
 * block has `size` runs, except that the last block may have fewer.
 */
export function blockAtPosition(
  { folder, graph }: Pick<RunPlace, 'folder' | 'graph'>,
  place: number,
  size: number,
  runs: number,
): RunBlock {
  const first = place - ((place - 1) % size);
  return { folder, graph, first, last: Math.min(first + size - 1, runs) };
}

/** Returns the graph, execution and repetition of the run at a 1-based position among all runs on a block's graph. */
export function runAt({ graph }: RunBlock, place: number, repetitions: number): RunName {
  const execution = Math.ceil(place / repetitions);
  return { graph, execution, run: place - (execution - 1) * repetitions };
}

/** Returns the text of a block, one line per run. */
export function blockObject(records: readonly RunRecord[]): string {
  return records.map(recordLine).join('');
}

/**
 * Parses a block of a simulation.
 *
 * @param repetitions the number of repetitions in the simulation
 * @param place the name of the block in messages
 * @param form the row format; defaults to the round-based format
 * @throws GossipError `input` with the line and the field if the block is invalid
 */
export function parseBlock(
  bytes: Uint8Array,
  block: RunBlock,
  repetitions: number,
  place: string,
  form?: RowForm,
): RunRecord[] {
  const runs = block.last - block.first + 1;
  const lines = decodeObjectText(bytes, place).split('\n', runs + 2);
  if (lines.length !== runs + 1 || lines[runs] !== '') {
    const more = lines.length > runs + 1 ? ' or more' : '';
    throw inputError(
      `${place} has ${lines.length - 1}${more} complete lines instead of ${runs}; remove the file, so that its runs are simulated again`,
    );
  }
  return lines
    .slice(0, -1)
    .map((line, index) =>
      parseRecord(
        line,
        `${place}, line ${index + 1}`,
        runAt(block, block.first + index, repetitions),
        form,
      ),
    );
}
