/** What the studies of strategies need to write their tables. */

import assert from 'node:assert/strict';
import { createTable } from '../../src/analysis/answer/answer.ts';
import { textCell } from '../../src/analysis/answer/format.ts';
import { markdownTable } from '../../src/analysis/answer/markdown.ts';
import type { ComparedGraph, ComparedRow } from '../../src/analysis/compare/index.ts';

/** Finds a row in the table of one graph. */
type Selector = (graph: ComparedGraph) => ComparedRow;

/** Selects the runs of seed 1 that have this algorithm and these parameters. */
export function select(
  algorithm: string,
  parameters: Readonly<Record<string, unknown>> = {},
): Selector {
  return ({ rows }) => {
    const found = rows.filter(
      (row) =>
        row.seed === 1 &&
        row.algorithm === algorithm &&
        Object.entries(parameters).every(([name, value]) => row.parameterValues?.[name] === value),
    );
    assert.equal(found.length, 1, `rows of ${algorithm}`);
    return found[0];
  };
}

/** Says how many runs the crashes cut off. Throws unless that is the same for all strategies. */
export function describeCutOffs(graphs: readonly ComparedGraph[]): string {
  let runs = 0;
  let cutOff = 0;
  for (const { rows } of graphs) {
    assert.equal(new Set(rows.map((row) => row.cutOff)).size, 1, 'equally many runs are cut off');
    runs += rows[0].runs;
    cutOff += rows[0].cutOff ?? 0;
  }
  return `With each strategy, the crashes [cut off](../../docs/concepts/faults.md#runs-that-are-cut-off) ${cutOff} of ${runs} runs. These count until the rumor can spread no further, unless it was the source that was cut off.`;
}

/** Returns the mean rounds of a row. Throws if a run reached the limit of rounds. */
export function meanRounds({ algorithm, meanRounds }: ComparedRow): number {
  assert(meanRounds !== null, `a run of ${algorithm} reached the limit of rounds`);
  return meanRounds;
}

/** Returns the family of a generated graph, or else the name of the graph. */
export function family({ conditions }: ComparedGraph): string {
  return conditions.origin?.family ?? conditions.graph;
}

/** Returns a table in Markdown, whose first column is text and whose others are numbers. */
export function formatTable(
  title: string,
  labels: readonly string[],
  rows: readonly string[][],
): string {
  return markdownTable(
    createTable(
      title,
      labels.map((label, index) => ({
        id: label,
        label,
        type: index === 0 ? 'text' : 'number',
        priority: 1,
        cell: (cells: readonly string[]) => textCell(cells[index]),
      })),
      rows,
    ),
  );
}
