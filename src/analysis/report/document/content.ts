import type { Comparison } from '../../compare/index.ts';
import { answerOf, captionOf, problemsOf, type TextTable } from '../../compare/texts/index.ts';
import { createNames } from '../../compare/texts/names.ts';
import { rankingTables } from '../../compare/texts/tables.ts';
import type { Figures } from '../figures.ts';
import { breakable, drawnFigure, type Html, html, tableOf } from './html.ts';
import { methodsOf } from './methods.ts';

/** Returns the content of a report, from the answer to the sources. `command` reproduces the report. */
export function contentOf(
  comparison: Comparison,
  figures: Figures,
  command: string,
  document: Document,
): Html {
  const { graphs, series } = comparison;
  const [first, ...further] = answerOf(comparison);
  const [lead, ...rest] = first.split(/(?<=\.) (?=[A-Z])/);
  const tables = rankingTables(comparison);
  const sections = [
    ...series.map((_, index) => figures.series[index]),
    ...graphs.map((_, index) => figures.graphs[index]),
  ].map((drawn, index) => ({ table: tables[index], drawn, id: `part-${index + 1}` }));
  const problems = problemsOf(comparison);
  return html`<header>
<h1>${titleOf(comparison)}</h1>
<div class="answer"><p>${breakable(lead)}</p>
${[rest.join(' '), ...further].filter(Boolean).map((text) => html`<p>${breakable(text)}</p>\n`)}</div>
${
  problems.length === 0
    ? null
    : html`<p>Limitations:</p><ul>${problems.map((text) => html`<li>${text}</li>`)}</ul>`
}
${
  sections.length === 1
    ? null
    : html`<nav aria-label="Sections"><ul>${sections.map(({ id, table }) => html`<li><a href="#${id}">${table.title}</a></li>`)}</ul></nav>`
}
</header>
<main>
${figures.answers.map((figure) => drawnFigure(figure, document))}
${sections.map(
  ({ id, table, drawn }) => html`<section id="${id}">
<h2>${breakable(table.title)}</h2>
${tableOf(table)}
${drawn.map((figure) => drawnFigure(figure, document))}
</section>
`,
)}
<section>
<h2>Columns</h2>
${captionOf(comparison).map((text) => html`<p>${text}</p>\n`)}
</section>
<section>
<h2>Methods</h2>
${methodsOf(comparison).map((text) => html`<p>${text}</p>\n`)}
</section>
${sourcesOf(comparison, command)}
</main>`;
}

/** Returns a title such as "Gossip: 30 algorithms on ba-1000". */
export function titleOf(comparison: Comparison): string {
  const { graphs } = comparison;
  const { graphName, rowName } = createNames(comparison);
  const algorithms = new Set(graphs.flatMap(({ rows }) => rows.map(rowName))).size;
  const names = new Set(graphs.map(({ conditions }) => conditions.graph));
  const where = graphs.length === 1 ? graphName(0) : `${names.size} graphs`;
  return `Gossip: ${algorithms} algorithm${algorithms === 1 ? '' : 's'} on ${names.size === 1 ? [...names][0] : where}`;
}

/** Returns the sources of a report: the command that reproduces it, its graphs and results, and the citation. */
function sourcesOf({ graphs }: Comparison, command: string): Html {
  const rows = graphs.flatMap((graph) => graph.rows);
  const versions = [...new Set(rows.flatMap(({ version }) => version ?? []))];
  const texts = (
    title: string,
    head: string[],
    cells: (string | number | null)[][],
  ): TextTable => ({
    ...{ title, head, isNumber: head.map((name) => ['nodes', 'edges', 'seed'].includes(name)) },
    rows: distinct(cells.map((line) => line.map((cell) => `${cell ?? 'unknown'}`))),
  });
  const graphTable = texts(
    'Graphs',
    ['graph', 'nodes', 'edges', 'SHA-256'],
    graphs.map(({ conditions: { graph, nodes, edges, sha256 } }) => [graph, nodes, edges, sha256]),
  );
  const resultTable = texts(
    'Results',
    ['folder', 'algorithm', 'seed', 'version'],
    rows.map(({ folder, algorithm, seed, version }) => [folder, algorithm, seed, version]),
  );
  const version = versions.length === 0 ? '' : ` (version ${versions.join(', ')})`;
  return html`<section>
<h2>Reproduce this report</h2>
<pre>${command}</pre>
<h3>Graphs</h3>
${tableOf(graphTable)}
<h3>Results</h3>
${
  versions.length === 0
    ? null
    : html`<p><code>gossip run --from FOLDER/manifest.json</code> repeats the runs of a folder.</p>`
}
${tableOf(resultTable)}
</section>
<section>
<h2>Cite Gossip</h2>
<p>The Gossip authors. Gossip${version}. Computer software.</p>
<pre>@software{gossip,
  author = {{The Gossip authors}},
  title = {Gossip},${
    versions.length === 0
      ? null
      : html`
  version = {${versions.join(', ')}},`
  }
}</pre>
</section>`;
}

function distinct(lines: readonly string[][]): string[][] {
  return [...new Map(lines.map((line) => [JSON.stringify(line), line])).values()];
}
