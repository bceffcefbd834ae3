import { basename } from 'node:path';
import { visibleLine } from '../../../base/errors/index.ts';
import type { GraphMeasures, Measures } from '../../../graph/measures/index.ts';
import { csvField } from '../../../simulation/storage/index.ts';
import { plainTable } from '../terminal/table.ts';

/** A graph's name and its measures. */
export interface MeasuredGraph {
  readonly name: string;
  readonly measures: GraphMeasures<string>;
}

type Texts = (graphs: AsyncIterable<MeasuredGraph>, by: Measures) => AsyncGenerator<string>;

/** The output formats for measures of graphs. */
export const FORMATS = { table: tables, json, csv } as const satisfies Record<string, Texts>;

/** Writes one table per graph, with numbers rounded to 5 digits. */
async function* tables(graphs: AsyncIterable<MeasuredGraph>, by: Measures): AsyncGenerator<string> {
  let before = '';
  for await (const { name, measures } of graphs) {
    const rows = [...measures.findings].map(([measure, { value, error }]) => [
      measure,
      value === null ? '-' : String(Number(value.toPrecision(5))),
      error > 0 ? `± ${Number(error.toPrecision(2))}` : '',
      visibleLine(by[measure].meaning),
    ]);
    const isEstimated = rows.some((row) => row[2] !== '');
    const head = [visibleLine(name), 'value', 'error', 'meaning'];
    const shown = [head, ...rows].map((row) => row.filter((_, i) => i !== 2 || isEstimated));
    const aligns = isEstimated
      ? (['left', 'right', 'left', 'left'] as const)
      : (['left', 'right', 'left'] as const);
    yield `${before}${plainTable(shown[0], shown.slice(1), [...aligns])}\n`;
    for (const remark of measures.remarks) yield `${remark}\n`;
    before = '\n';
  }
}

/**
 * Writes a JSON object by graph name, with measures, errors of estimates, and remarks. Custom measures add the SHA-256
 * of their files.
 */
async function* json(graphs: AsyncIterable<MeasuredGraph>, by: Measures): AsyncGenerator<string> {
  const files = Object.values(by).flatMap(({ file }) => file ?? []);
  const hashes = Object.fromEntries(files.map(({ path, sha256 }) => [basename(path), sha256]));
  const results: [string, unknown][] = [];
  for await (const { name, measures } of graphs) {
    const findings = [...measures.findings];
    const errors = findings.filter(([, { error }]) => error > 0);
    results.push([
      name,
      {
        ...Object.fromEntries(findings.map(([measure, { value }]) => [measure, value])),
        errors: Object.fromEntries(errors.map(([measure, { error }]) => [measure, error])),
        remarks: measures.remarks,
        ...(files.length > 0 && { files: hashes }),
      },
    ]);
  }
  yield `${JSON.stringify(Object.fromEntries(results), null, 2)}\n`;
}

/** Writes one CSV line per graph and measure. The error of an exact value is 0. */
async function* csv(graphs: AsyncIterable<MeasuredGraph>): AsyncGenerator<string> {
  yield 'graph,measure,value,error\n';
  for await (const { name, measures } of graphs) {
    for (const [measure, { value, error }] of measures.findings) {
      yield `${csvField(name)},${measure},${value ?? ''},${value === null ? '' : error}\n`;
    }
  }
}
