import type { Spelling } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { type Answer, createTable, listNoteTexts, type Table } from '../../answer/answer.ts';
import { explainTables, sortTables } from '../../answer/arrange.ts';
import { captionText, findSetup, tableCaption } from '../../answer/caption.ts';
import { capitalized, textCell } from '../../answer/format.ts';
import { describeSubjects } from '../../answer/subjects.ts';
import { rankingTables, rowsIn } from '../../compare/answers/ranking.ts';
import { trendTitle } from '../../compare/answers/trend.ts';
import { kindOfRows } from '../../compare/data/kinds/index.ts';
import { isLive } from '../../compare/data/late-runs.ts';
import {
  type Comparison,
  createComparisonAnswer,
  type DescribedSample,
} from '../../compare/index.ts';
import { createNames } from '../../compare/questions/names.ts';
import { type LiveSummary, lateSentences, liveAnswer } from '../../live/index.ts';
import type { Figure } from '../charts/figure.ts';
import { liveFigures } from '../charts/live.ts';
import type { Figures } from '../figures.ts';
import { breakable, drawnFigure, type Html, html, renderHtmlTable } from './html.ts';
import { describeMethods, liveMethods, rankingMethods } from './methods.ts';

/**
 * Limits on how much a report shows at first. Limitations (`problems`) and tables are
 * collapsed if they exceed their limit. A table with more than `rows` rows scrolls.
 */
const DISPLAY_LIMITS = { problems: 3, rows: 40, tables: 6 };
/**
 * The size budget for the figures of all ranking tables, in rows. Once it is used up, the remaining tables are shown
 * without figures. A figure costs its number of rows, plus 10 for its axes and caption.
 */
const MAX_FIGURE_ROWS = 1000;

/** A comparison whose runs are either all round-based or all timed, with its figures. */
interface Part {
  readonly comparison: Comparison;
  readonly figures: Figures;
}

/**
 * Renders the body of a report, which starts with the answer and ends with the data sources. `command` is the command
 * line that reproduces the report.
 */
export function renderContent(
  parts: readonly Part[],
  {
    command,
    live,
    spell,
  }: { readonly command: string; readonly live?: LiveSummary; readonly spell: Spelling },
  document: Document,
): Html {
  const comparisons = parts.map(({ comparison }) => comparison);
  const isMixed = parts.length > 1;
  const samples = [
    ...comparisons.flatMap(({ graphs }) => graphs.flatMap(rowsIn)),
    ...(live?.parts ?? []).map(({ sample }) => sample),
  ];
  const sources = renderSources(samples, command);
  const late = live ? lateSentences(live) : [];
  const answers = comparisons.map((comparison) => createComparisonAnswer(comparison, spell));
  const conclusions = comparisons.map(
    (comparison, index) =>
      html`${isMixed ? html`<h2>${capitalized(kindOfRows(comparison).label)}</h2>` : null}${conclusionsIn(answers[index])}`,
  );
  const sections = parts.map((part, index) => {
    const { shown, methods, details } = renderSections(part, answers[index], document, spell);
    const kind = isMixed ? ` for ${kindOfRows(part.comparison).label}` : '';
    return html`<section>
${isMixed || live ? html`<h2>Figures and tables${kind}</h2>` : html`<h2 class="unseen">Figures and tables</h2>`}
${shown}
</section>
<section>
<h2>Methods${kind}</h2>
${methods}
</section>
<section>
<div class="heading"><h2>Details${kind}</h2>${index === 0 ? html`<button type="button" id="unfold" hidden>Unfold all</button>` : null}</div>
${details}
${index === parts.length - 1 ? sources : null}
</section>`;
  });
  return html`<header>
<h1>${formatReportTitle(...comparisons)}</h1>
${conclusions}${late.length === 0 ? null : html`${parts.length > 0 ? html`<h2>Late runs</h2>` : null}<div class="answer">${paragraphs(late)}</div>`}
</header>
<main>
${live ? liveSection(live, parts.length === 0, document, spell) : null}${parts.length === 0 ? html`<section>${sources}</section>` : sections}
</main>`;
}

/**
 * Renders the results and methods of live runs.
 *
 * @param isAlone whether the report has no comparison, in which case this section must also describe the event engine
 */
function liveSection(
  live: LiveSummary,
  isAlone: boolean,
  document: Document,
  spell: Spelling,
): Html {
  const answer = liveAnswer(live, spell);
  const tables = answer.tables.map((table) => shownTable(answer, table));
  const stated = listNoteTexts(answer, 'warning', 'explanation');
  const [first, ...more] = liveFigures(live).map((figure) => drawnFigure(figure, document, stated));
  const methods = liveMethods(live, isAlone);
  return html`<section>
<h2>Measured and predicted</h2>
${first ?? null}
${tables.length > DISPLAY_LIMITS.tables ? fold(`${tables.length} tables`, html`${tables}`) : tables}
${renderRemarks(answer)}
${more}
</section>
<section>
<h2>Methods of live runs</h2>
${paragraphs(methods)}
${renderNotes(answer, answer.tables, methods)}
</section>`;
}

function conclusionsIn(answer: Answer): Html {
  const more = listNoteTexts(answer, 'finding');
  return html`<div class="answer">${paragraphs(answer.headline)}</div>
${more.length > 0 ? fold('More of the answer', paragraphs(more)) : null}`;
}

/** Renders the warnings of an answer, and the context that the captions of its tables lack. */
function renderRemarks(answer: Answer): Html {
  const problems = listNoteTexts(answer, 'warning');
  const context = listNoteTexts(answer, 'context').filter((text) => text !== findSetup(answer));
  return html`${problems.length > DISPLAY_LIMITS.problems ? fold(`${problems.length} limitations`, renderList(problems)) : problems.length > 0 ? html`<p class="limitations">Limitations:</p>${renderList(problems)}` : null}
${context.length === 0 ? null : html`<p class="quiet">${context.join(' ')}</p>`}`;
}

/** Renders the definitions and explanations of the given tables, except those that the methods already have. */
function renderNotes(answer: Answer, tables: readonly Table[], methods: readonly string[]): Html {
  const notes = explainTables(answer, tables).filter(
    (note) => !methods.some((paragraph) => paragraph.includes(note)),
  );
  return fold('Columns and notes', paragraphs(notes));
}

/** Returns the figures and tables that are shown up front, the methods, and the collapsed details. */
function renderSections(
  { comparison, figures }: Part,
  answer: Answer,
  document: Document,
  spell: Spelling,
) {
  const { answers, overviews } = figures;
  const problems = listNoteTexts(answer, 'warning');
  const stated = listNoteTexts(answer, 'warning', 'explanation');
  const draw = (subset: readonly Figure[]) =>
    subset.map((figure) => drawnFigure(figure, document, stated));
  const rankings = listRankings(comparison, figures, spell);
  const [shown, ...folded] = rankings;
  const questions = [comparison.choice, comparison.trend].filter(Boolean).length;
  const isAnswered = questions > 0;
  const parts = (isAnswered ? rankings : folded).map(({ table, drawn, note }) =>
    fold(table.title, html`${renderHtmlTable(table)}${draw(drawn)}${note}`, 'ranking'),
  );
  const tables = sortTables(answer).slice(0, Math.max(1, questions));
  const methods = describeMethods(comparison);
  const notes = renderNotes(answer, [...tables, ...rankings.map(({ table }) => table)], methods);
  const [first, ...more] = isAnswered ? [] : [...overviews.slice(0, 1), ...shown.drawn];
  return {
    shown: html`${tables.map((table) => shownTable(answer, table))}
${renderRemarks(answer)}
${draw(first ? [first] : answers)}
${draw(overviews.filter((figure) => figure !== first))}`,
    methods: paragraphs(methods),
    details: html`${more.length === 0 ? null : fold(`More figures of ${shown.table.title}`, html`${draw(more)}`, 'ranking')}
${
  isAnswered
    ? fold(
        `Rankings (${parts.length})`,
        html`${hiddenRanking(comparison, problems, spell)}${parts}`,
        'ranking',
      )
    : html`${parts.length > DISPLAY_LIMITS.tables ? fold(`${parts.length} more rankings`, html`${parts}`, 'ranking') : parts}`
}${notes}`,
  };
}

function paragraphs(texts: readonly string[]): Html {
  return html`${texts.map((text) => html`<p>${breakable(text)}</p>\n`)}`;
}

function renderList(texts: readonly string[]): Html {
  return html`<ul>${texts.map((text) => html`<li>${text}</li>`)}</ul>`;
}

/**
 * Returns a collapsed section. Its content still appears when the report is printed, unless it is a ranking, which can
 * take many pages.
 */
function fold(summary: string, content: Html, kind: 'ranking' | 'printed' = 'printed'): Html {
  return html`<details class="${kind}"><summary>${breakable(summary)}</summary>\n${content}</details>\n`;
}

/** Renders a table that is shown up front. A long table scrolls. */
function shownTable(answer: Answer, table: Table): Html {
  const caption = tableCaption(answer, table);
  const isLong = table.rows.length > DISPLAY_LIMITS.rows;
  return html`<div class="${isLong ? 'shown long' : 'shown'}">
<h3>${breakable(caption.title)}${isLong ? html` <span class="quiet">${table.rows.length} rows</span>` : null}</h3>
${renderHtmlTable(table)}
<p class="caption">${captionText(caption)}</p>
</div>\n`;
}

/** Returns the tables of the ranking, with as many figures as `MAX_FIGURE_ROWS` allows, to keep the file small. */
function listRankings(comparison: Comparison, { rankings }: Figures, spell: Spelling) {
  let size = 0;
  return rankingTables(comparison).map((table, index) => {
    size += rankings[index].length * (table.rows.length + 10);
    const drawn = index === 0 || size <= MAX_FIGURE_ROWS ? rankings[index] : [];
    const note = html`<p class="quiet">To get the figures of this table, add <code>${spell({ figures: 'figures', allFigures: true })}</code>.</p>`;
    return { table, drawn, note: drawn.length < rankings[index].length ? note : null };
  });
}

/**
 * If the report's answer is not based on the ranking, returns the ranking's methods and any limitations that are not
 * already in `reported`. Otherwise returns null.
 */
function hiddenRanking(
  comparison: Comparison,
  reported: readonly string[],
  spell: Spelling,
): Html | null {
  if (comparison.isRanked) return null;
  const problems = listNoteTexts(
    createComparisonAnswer({ ...comparison, isRanked: true }, spell),
    'warning',
  ).filter((text) => !reported.includes(text));
  return html`<p>${rankingMethods(comparison)}</p>
${problems.length === 0 ? null : fold('Limitations', renderList(problems), 'ranking')}`;
}

/** Returns a title such as "Gossip: 30 algorithms on ba-1000". */
export function formatReportTitle(...parts: readonly Comparison[]): string {
  const subjects = parts.map(
    (comparison) =>
      `${parts.length > 1 ? `${kindOfRows(comparison).label}, ` : ''}${describeSubject(comparison)}`,
  );
  return `Gossip: ${subjects.join('; ') || 'late live runs'}`;
}

function describeSubject(comparison: Comparison): string {
  const { graphs, trend } = comparison;
  const { graphName, rowName } = createNames(comparison);
  const algorithms = new Set(graphs.flatMap(({ rows }) => rows.map(rowName))).size;
  const names = new Set(graphs.map(({ conditions }) => conditions.graph));
  const where =
    graphs.length === 1
      ? graphName(0)
      : `${names.size} ${graphs.every(({ conditions }) => conditions.isNetwork) ? 'networks' : 'graphs'}`;
  const what = trend ? trendTitle(trend) : formatCount(algorithms, kindOfRows(comparison).rowNoun);
  return `${what} on ${names.size === 1 ? [...names][0] : where}`;
}

/** Returns the sources of a report: the command that reproduces it, its graphs and results, and the citation. */
function renderSources(rows: readonly DescribedSample[], command: string): Html {
  const versions = [...new Set(rows.flatMap(({ version }) => version ?? []))];
  const texts = (title: string, head: string[], cells: (string | number | null)[][]): Table =>
    createTable(
      title,
      head.map((id, index) => ({
        id,
        label: id,
        type: 'text',
        priority: 1,
        cell: (line: (typeof cells)[number]) =>
          textCell(`${line[index] ?? 'unknown'}`, [], line[index]),
      })),
      [...new Map(cells.map((line) => [JSON.stringify(line), line])).values()],
    );
  const graphTable = texts(
    'Graphs',
    ['graph', 'nodes', 'edges', 'SHA-256'],
    // Omit runs that specify only a node count (`isNetwork`): their graphs are generated from the settings in each
    // folder.
    rows.flatMap(({ conditions: { graph, nodes, edges, sha256, isNetwork } }) =>
      isNetwork ? [] : [[graph, nodes, edges, sha256]],
    ),
  );
  const subjects = describeSubjects(
    rows.map(({ algorithm, behavior, timedKind }) => ({
      algorithm,
      protocol: timedKind && behavior.protocol,
    })),
  );
  const resultTable = texts(
    'Results',
    ['folder', subjects.head, 'seed', 'version'],
    rows.map(({ folder, seed, version }, index) => [folder, subjects.texts[index], seed, version]),
  );
  const hasLive = rows.some(isLive);
  const version = versions.length === 0 ? '' : ` (version ${versions.join(', ')})`;
  return html`<details class="printed"><summary>Reproduce this report</summary>
<pre>${command}</pre>
${graphTable.rows.length === 0 ? null : html`<h3>Graphs</h3>\n${renderHtmlTable(graphTable)}`}
<h3>Results</h3>
${
  rows.some((row) => row.version !== null && !isLive(row))
    ? html`<p><code>gossip run --from FOLDER/manifest.json</code> repeats the runs of a folder${hasLive ? ', unless they are live' : ''}.</p>`
    : null
}${hasLive ? html`<p>Live runs cannot be reproduced from their seed. <code>gossip verify FOLDER</code> recomputes their outcomes from the recorded traces.</p>` : null}
${renderHtmlTable(resultTable)}
</details>
<details class="printed"><summary>Cite Gossip</summary>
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
</details>`;
}
