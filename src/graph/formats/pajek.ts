import { inputError, type Place } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import type { Collector, FileMetadata } from './collector.ts';
import { collectListed, type ListedEdge } from './listed-graph.ts';
import { createEntryTest } from './no-edge.ts';
import { isNumeric } from './numeric-attributes.ts';
import { wholeText } from './text.ts';

const MAX_BYTES = 64 << 20;
const NETWORK_SECTIONS = [
  'network',
  'vertices',
  'edges',
  'arcs',
  'edgeslist',
  'arcslist',
  'matrix',
];
/** The sections of a Pajek project file (.paj) that have one value per vertex. */
const VERTEX_VALUE_SECTIONS = ['partition', 'vector'];
const SKIPPED_SECTIONS = ['permutation', 'cluster', 'hierarchy'];

/**
 * Reads a Pajek network (.net), or a Pajek project (.paj) with one network. A project's *Partition and *Vector sections
 * become node attributes. Vertices are named by their labels if these are unique, otherwise by their numbers.
 *
 * @throws GossipError with file and line
 */
export async function readPajek(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const { file } = into;
  const text = await wholeText(chunks, into.file, MAX_BYTES);
  // Four numbers per edge: its two vertices, 1 if it is an arc (otherwise 0), and its weight.
  const listed: number[] = [];
  let isWeighted = false;
  const columns = new Map<string, string[]>();
  let column: string[] = [];
  let labels: (string | undefined)[] = [];
  // In a two-mode (bipartite) network, the number of vertices in the first mode. These vertices are the rows of a
  // *Matrix.
  let firstMode = 0;
  let cells = 0;
  let section = '';
  const entries = createEntryTest(into);

  const width = () => labels.length - firstMode;
  const endSection = (place: Place): void => {
    const rows = firstMode || labels.length;
    if (section === 'matrix' && cells !== rows * width())
      throw inputError(`the *Matrix has ${cells} numbers instead of ${rows} rows of ${width()}`, {
        place,
      });
    entries.finish();
    cells = 0;
  };

  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    const place = { file, line: index + 1 };
    const words = line.match(/[^ \t]+/g) ?? ['%'];
    if (words[0].startsWith('%')) continue;
    const isNetworkSection = section === '' || NETWORK_SECTIONS.includes(section);
    if (words[0].startsWith('*')) {
      const next = readSection(words[0], place);
      if (next === 'vertices' && !isNetworkSection) continue;
      endSection(place);
      section = next;
      column = [];
      if (VERTEX_VALUE_SECTIONS.includes(section))
        columns.set(
          words
            .slice(1)
            .join(' ')
            .replace(/^"|(\.(clu|vec))?"?$/gi, '') || section,
          column,
        );
      if (section !== 'vertices') continue;
      if (labels.length > 0)
        throw inputError('the file has a second network; put each network in its own file', {
          place,
        });
      labels = new Array(readCount(words[1], text.length, place)).fill(undefined);
      if (/^\d+$/.test(words[2]) && Number(words[2]) < labels.length) firstMode = Number(words[2]);
    } else if (section === '') {
      throw inputError('this is not a Pajek network: it must begin with *Vertices', { place });
    } else if (!isNetworkSection) {
      column.push(words[0]);
    } else if (section === 'vertices') {
      const vertex = readVertex(words[0], labels.length, place);
      if (labels[vertex] !== undefined) throw inputError(`duplicate vertex ${words[0]}`, { place });
      labels[vertex] = readLabel(line, place);
    } else if (section === 'matrix') {
      for (const word of words) {
        const isMissing = entries.isMissing(Number(word), word);
        if (!isMissing && !isNumeric(word))
          throw inputError(`found ${quoted(word)} instead of a number`, { place });
        const from = Math.floor(cells / width());
        const to = firstMode + (cells++ % width());
        if (isMissing || Number(word) === 0) continue;
        listed.push(from, to, Number(firstMode === 0), Number(word));
        isWeighted ||= Number(word) !== 1;
      }
    } else {
      const isList = section.endsWith('list');
      const ends = isList ? words : words.slice(0, 2);
      const [from, ...others] = ends.map((word) => readVertex(word, labels.length, place));
      if (others.length === 0 && !isList)
        throw inputError('an edge needs two vertices, such as 1 2', { place });
      const hasWeight = !isList && isNumeric(words[2]);
      isWeighted ||= hasWeight;
      for (const to of others)
        listed.push(from, to, Number(section.startsWith('arcs')), hasWeight ? Number(words[2]) : 1);
    }
  }
  const place = { file };
  endSection(place);

  const whole = [...columns].filter(([, texts]) => texts.length === labels.length);
  const nodes = labels.map((label, vertex) => {
    const values = whole.map(([name, texts]) => [name, texts[vertex]] as const);
    if (label !== undefined) values.push(['label', label]);
    return { id: String(vertex + 1), label, values, place };
  });
  function* edges(): Generator<ListedEdge> {
    for (let at = 0; at < listed.length; at += 4) {
      const values = isWeighted ? [['weight', listed[at + 3]] as const] : [];
      const source = nodes[listed[at]].id;
      const target = nodes[listed[at + 1]].id;
      yield { source, target, isArc: listed[at + 2] === 1, values, place };
    }
  }
  return { format: collectListed(into, 'Pajek', nodes, edges()) };
}

function readSection(word: string, place: Place): string {
  const [, name] = /^\*([a-z]*)/i.exec(word) ?? [];
  const section = name.toLowerCase();
  if ([...NETWORK_SECTIONS, ...VERTEX_VALUE_SECTIONS, ...SKIPPED_SECTIONS].includes(section))
    return section;
  throw inputError(
    `*${name.slice(0, 60)} is not supported; a Pajek network must have a *Vertices section, followed by *Edges, *Arcs or *Matrix`,
    { place },
  );
}

/**
 * Reads the number of vertices. A file can declare vertices without listing them, so a small file could use unbounded
 * memory. To prevent that, the count is limited by the file size.
 */
function readCount(word: string | undefined, bytes: number, place: Place): number {
  const count = Number(word);
  if (Number.isInteger(count) && count > 0 && count <= Math.max(bytes, 1000)) return count;
  throw inputError('*Vertices needs the number of vertices, such as *Vertices 34', { place });
}

function readVertex(word: string, count: number, place: Place): number {
  const number = /^\d+$/.test(word) ? Number(word) : 0;
  if (number >= 1 && number <= count) return number - 1;
  throw inputError(
    `found ${quoted(word)} instead of a vertex from 1 to ${count} (the count declared after *Vertices)`,
    { place },
  );
}

/**
 * Matches a vertex line with a quoted label: the vertex number, the label, and optional coordinates and drawing
 * options. Any other quoted strings must come after the coordinates.
 */
const quotedVertex = /^[ \t]*\d+[ \t]+"([^"]*)"([ \t]+[-+.\d][^"]*("[^"]*"[^"]*)*|[ \t][^"]*)?$/;
/**
 * Matches a vertex line with an unquoted label. The label must be followed by coordinates or by the end of the line,
 * because a word directly after it could be the rest of a label with spaces.
 */
const plainVertex =
  /^[ \t]*\d+([ \t]+([^ \t"][^ \t]*)(([ \t]+[-+.\de]+){2,3}([ \t]+[a-z].*)?)?)?[ \t]*$/i;

function readLabel(line: string, place: Place): string | undefined {
  const quoted = quotedVertex.exec(line);
  if (quoted !== null) return quoted[1];
  const plain = plainVertex.exec(line);
  if (plain !== null) return plain[2];
  throw inputError(
    'put labels with spaces in quotes, such as 1 "New York"; a label must not contain quotes itself',
    {
      place,
    },
  );
}
