import { inputError } from '../../base/errors/index.ts';
import type { InputFormat } from './reading.ts';

const part = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?';
const subdomain = new RegExp(`^${part}(?:\\.${part})*$`);
const MAX_NAME_LENGTH = 253;

/**
 * Checks the name of a resource. The name is used as a folder name and a Kubernetes name, so it must be a DNS-1123
 * subdomain. Returns the problem as a phrase to append to the name, or null if the name is valid.
 */
export function nameProblem(name: string): string | null {
  if (name.length > MAX_NAME_LENGTH)
    return `has ${name.length} characters, but a name can have at most ${MAX_NAME_LENGTH}`;
  if (subdomain.test(name)) return null;
  const reason = name.includes('..')
    ? 'contains ".."'
    : name.includes('/')
      ? 'contains "/"'
      : 'is not a valid name';
  return `${reason}: use lowercase letters, digits, "-" and "."; each part between dots must begin and end with a letter or digit`;
}

/** The format that each file extension usually indicates. */
const EXTENSIONS: Readonly<Record<string, InputFormat>> = {
  txt: 'edgelist',
  edges: 'edgelist',
  edgelist: 'edgelist',
  el: 'edgelist',
  csv: 'edgelist',
  tsv: 'edgelist',
  adj: 'adjlist',
  adjlist: 'adjlist',
  gexf: 'gexf',
  graphml: 'graphml',
  gml: 'gml',
  net: 'pajek',
  mtx: 'mtx',
  json: 'json',
  cyjs: 'json',
  sif: 'sif',
  dot: 'dot',
  gv: 'dot',
  graph: 'metis',
  metis: 'metis',
};

/** Returns the format that a file's extension indicates, ignoring a trailing .gz. */
export function formatFromExtension(file: string): InputFormat | undefined {
  const extension = /\.([^./\\]+?)(?:\.gz)?$/.exec(file.toLowerCase())?.[1] ?? '';
  return Object.hasOwn(EXTENSIONS, extension) ? EXTENSIONS[extension] : undefined;
}

/**
 * Checks whether a file in a folder counts as a graph. Adding extensions here would change which graphs are found in
 * existing folders, and would therefore change the ids of the simulations that use those folders.
 */
export function isGraphFile(path: string): boolean {
  return /\.(txt|edges|edgelist|el|[ct]sv|adj|adjlist|gexf|graphml|gml|net|mtx|json)(\.gz)?$/i.test(
    path,
  );
}

/**
 * Derives a resource name from a file or folder: its lowercase base name without the extension, with invalid characters
 * replaced by "-".
 */
export function nameFromFile(file: string): string {
  return nameWithout(/\.[^.]*$/, file);
}

/**
 * Like `nameFromFile`, but for graph files. For a file called out.NAME, as in the KONECT network collection, returns
 * NAME.
 */
export function nameFromGraphFile(file: string): string {
  const isKonect =
    /(^|[/\\])out\.(?!(ya?ml|dat|xlsx|gz)\b)[^/\\]+$/i.test(file) &&
    formatFromExtension(file) === undefined;
  return isKonect ? nameWithout(/^out\./, file) : nameFromFile(file);
}

function nameWithout(affix: RegExp, file: string): string {
  const stem = file
    .replace(/^.*[/\\]/s, '')
    .replace(/\.gz$/i, '')
    .replace(affix, '');
  const name = stem
    .toLowerCase()
    .replace(/[^a-z0-9.-]/g, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/-*\.[.-]*/g, '.')
    .replace(/^[.-]+/, '')
    .replace(/[.-]+$/, '');
  if (nameProblem(name) === null) return name;
  throw inputError(
    `the graph is named after its file, but "${stem}" contains no letters (a-z) or digits: rename the file`,
    { place: file },
  );
}
