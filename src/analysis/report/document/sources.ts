import type { Comparison } from '../../compare/index.ts';
import type { TextTable } from '../../compare/texts/index.ts';
import { type Html, html } from './html.ts';
import { tableOf } from './table.ts';

/** Returns the sources of a report: the command that reproduces it, its graphs and results, and the citation. */
export function sourcesOf({ graphs }: Comparison, command: string): Html {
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
