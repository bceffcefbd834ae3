/** Prints the figures of clusters, and checks them against their targets. */
import { median } from '../../src/base/statistics/index.ts';
import { report } from '../../testing/report.ts';
import type { Life } from './life.ts';

/** Less is better in each. A list counts by its median. A cluster lacks those that its network cannot count. */
const FIGURES = {
  kill: ['all know of a kill -9, ms', ({ one }) => one.killed],
  killedTenth: ['all know of a killed tenth, ms', ({ tenth }) => tenth.killed],
  silence: ['all know of a silent member, ms', ({ one }) => one.silent],
  silentTenth: ['all know of a silent tenth, ms', ({ tenth }) => tenth.silent],
  write: ['all have a write, ms', ({ writes }) => writes.healthy],
  writeKilled: ['all have a write with a tenth killed, ms', ({ writes }) => writes.killed],
  writeSilent: ['all have a write with a tenth silent, ms', ({ writes }) => writes.silent],
  joined: ['all have joined, ms', ({ joined }) => joined],
  writeBytes: ['payload of a write, B', ({ write }) => write.bytes],
  across: ['payload of a write between zones, B', ({ write }) => write.bytesAcross],
  verdicts: ['payload of verdicts on a silent tenth, B', ({ verdicts }) => verdicts.bytes],
  idle: ['idle payload per member, B/s', ({ idle }) => idle.bytes],
  idleWire: ['idle IP bytes per member, B/s', ({ idle }) => idle.wireBytes],
  connections: ['connections per member, in and out', ({ weight }) => weight.connections],
  memory: ['memory per member, KiB', ({ weight }) => weight.memory / 1024],
} satisfies Record<string, [string, (life: Life) => number | number[]]>;

type Figure = keyof typeof FIGURES;
type Targets = Partial<Record<Figure, number>>;

export const readFigure = (life: Life, figure: Figure): number =>
  median([FIGURES[figure][1](life)].flat());

/** Formats a number, or the median and the worst of a list. */
export function formatFigure(value: number | number[]): string {
  if (!Array.isArray(value)) return Math.round(value).toLocaleString('en');
  return `${formatFigure(median(value))} / ${formatFigure(Math.max(...value))}`;
}

export function printFigures(title: string, lives: Record<string, Life>): void {
  const print = (label: string, cells: string[]): void =>
    console.log(label.padEnd(44) + cells.map((cell) => cell.padStart(20)).join(''));
  console.log(`\n${title}`);
  print('pairs are the median and the worst', Object.keys(lives));
  for (const [label, read] of Object.values(FIGURES)) {
    const values = Object.values(lives).map((life) => read(life));
    if (values[0] !== undefined) print(label, values.map(formatFigure));
  }
}

export function checkLimit(what: string, value: number, limit: number): void {
  report(
    `${what}: ${Number(value.toPrecision(3))} (at most ${limit})`,
    value <= limit ? [] : ['the target is missed'],
  );
}

/** Checks by what factor, at least, memberlist's figures are above Gossip's. */
export function checkLeads(gossip: Life, memberlist: Life, targets: Targets): void {
  for (const [figure, target] of Object.entries(targets) as [Figure, number][]) {
    const lead = readFigure(memberlist, figure) / readFigure(gossip, figure);
    report(
      `${FIGURES[figure][0]}, memberlist ÷ Gossip: ${lead.toFixed(2)} (at least ${target})`,
      lead >= target ? [] : ['the target is missed'],
    );
  }
}
