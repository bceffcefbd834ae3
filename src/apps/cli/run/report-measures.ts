import type { ReportRow } from '../../../analysis/compare/index.ts';
import { type Finding, MEASURES, type MeasureName } from '../../../graph/measures/index.ts';
import { fits, plainTable } from '../terminal/table.ts';
import type { MeasuredGraphs } from './measured-graphs.ts';

/** Returns one column per measure, for tables with rows of several graphs. */
export function measureColumns({ measures, findings }: MeasuredGraphs) {
  return measures.map((name) => ({
    head: name,
    narrowHead: onLines(name),
    isNumber: true,
    cell: ({ graph }: Pick<ReportRow, 'graph'>) => findingText(findings.get(graph)?.get(name)),
  }));
}

/** Returns separate tables with one row per graph, as many as needed so that each fits `width`. */
export function measureTables({ measures, findings }: MeasuredGraphs, width: number): string[] {
  const rows = [...findings].map(([graph, found]) => [
    graph,
    ...measures.map((name) => findingText(found.get(name))),
  ]);
  const table = plainTable(['graph', ...measures.map(onLines)], rows, [
    'left',
    ...measures.map(() => 'right' as const),
  ]);
  if (measures.length === 1 || fits(table, width)) return [table];
  const half = Math.ceil(measures.length / 2);
  return [measures.slice(0, half), measures.slice(half)].flatMap((some) =>
    measureTables({ measures: some, findings }, width),
  );
}

/** Returns the measures of a single graph as a sentence: "karate: density 0.13904; diameter 5." */
export function measureLine({ measures, findings }: MeasuredGraphs): string[] {
  return [...findings].map(([graph, found]) => {
    const texts = measures.map((name) => `${name} ${findingText(found.get(name))}`);
    return `${graph}: ${texts.join('; ')}.`;
  });
}

/** Returns one line that explains the measures, or none without measures. */
export function measureMeanings({ measures }: MeasuredGraphs): string[] {
  if (measures.length === 0) return [];
  return [measures.map((name) => `${name}: ${MEASURES[name].meaning}.`).join(' ')];
}

/** Returns the errors of a graph's estimates, as in "averagePathLength ± 0.012"; empty if all values are exact. */
export function errorsText(found: ReadonlyMap<MeasureName, Finding>): string {
  return [...found]
    .filter(([, { error }]) => error > 0)
    .map(([name, { error }]) => `${name} ${errorText(error)}`)
    .join(', ');
}

/** Formats a value with 5 digits and, for an estimate, its error; "-" if there is no value. */
function findingText(finding: Finding | undefined): string {
  if (finding === undefined || finding.value === null) return '-';
  const value = String(Number(finding.value.toPrecision(5)));
  return finding.error > 0 ? `${value} ${errorText(finding.error)}` : value;
}

/** Breaks a camel-case name into one line per word. */
function onLines(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])/g, '\n');
}

function errorText(error: number): string {
  return `± ${Number(error.toPrecision(2))}`;
}
