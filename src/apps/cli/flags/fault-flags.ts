import { type Command, InvalidArgumentError } from 'commander';
import { numberFlag } from './flags.ts';

/** The flags for simulated faults and for the end of runs. A Simulation resource can describe more faults. */
export interface FaultFlags {
  readonly loss?: number;
  readonly crash?: Readonly<Record<string, number>>;
  readonly partition?: Readonly<Record<string, number>>;
  readonly until?: Readonly<Record<string, number | string>>;
}

/** Adds the options of FaultFlags. */
export function faultOptions(command: Command): Command {
  return command
    .optionsGroup('Simulation: faults and the end of runs:')
    .option('--loss <p>', 'lose each message with this probability (default: 0)', numberFlag)
    .option(
      '--crash <nodes@round>',
      'stop nodes for good from this round on: a share such as 0.1@5, or a number such as 3@5',
      crashFlag,
    )
    .option(
      '--partition <nodes@from-until>',
      'cut off a share or a number of nodes in these rounds: 0.5@5-25 cuts off half, and reconnects them in round 25',
      partitionFlag,
    )
    .option(
      '--until <rule>',
      'when runs end: all (all nodes agree, also those that are down), rounds=3 (nodes agree 3 rounds in a row), coverage=0.99 (this share holds the final value), or fixed=50 (after 50 rounds) (default: all nodes that are up agree)',
      untilFlag,
    );
}

/** Returns the field `faults` of a Simulation; undefined if no flag is given. */
export function faultsOfFlags({ loss, crash, partition }: FaultFlags): object | undefined {
  const given = Object.entries({ loss, crash, partition }).filter(
    ([, fault]) => fault !== undefined,
  );
  return given.length === 0 ? undefined : Object.fromEntries(given);
}

function crashFlag(text: string): Record<string, number> {
  const [, nodes, at] = /^([\d.]+)@(\d+)$/.exec(text.trim()) ?? [];
  if (at === undefined) throw new InvalidArgumentError('It must be nodes@round, such as 0.1@5.');
  return { ...selected(nodes), at: Number(at) };
}

function partitionFlag(text: string): Record<string, number> {
  const [, nodes, from, until] = /^([\d.]+)@(\d+)-(\d+)$/.exec(text.trim()) ?? [];
  if (until === undefined) {
    throw new InvalidArgumentError('It must be nodes@from-until, such as 0.5@5-25.');
  }
  return { ...selected(nodes), from: Number(from), until: Number(until) };
}

/** A number with a point is a share, one without is a count. */
function selected(text: string): Record<string, number> {
  return text.includes('.') ? { share: numberFlag(text) } : { count: Number(text) };
}

function untilFlag(text: string): Record<string, number | string> {
  if (text === 'all' || text === 'up') return { among: text };
  const [, name, value] = /^(rounds|coverage|fixed)=([\d.]+)$/.exec(text.trim()) ?? [];
  if (value !== undefined) return { [name]: numberFlag(value) };
  throw new InvalidArgumentError('It must be all, rounds=3, coverage=0.99 or fixed=50.');
}
