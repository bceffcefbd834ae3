import { isCollection, LineCounter, parseAllDocuments } from 'yaml';
import { decodeText, shortenName } from '../../../../../base/text/index.ts';
import { nameFromGraphFile } from '../../../../../graph/formats/name.ts';

/**
 * A summary of the graphs and Simulations in a file, shown as a preview. The browser does not validate them; the server
 * does.
 */
export interface Contents {
  /** The names of the graphs in the file. */
  readonly graphs: readonly string[];
  readonly simulations: readonly FoundSimulation[];
  /** Whether the file is YAML that holds a plain graph instead of resources. */
  readonly isPlainYaml?: boolean;
  /** The reason why the file could not be read. */
  readonly problem?: string;
}

/** A Simulation in a file. */
export interface FoundSimulation {
  readonly name: string;
  /** The name of the graph that the Simulation selects. Empty if it selects graphs by other labels. */
  readonly graph: string;
}

/** The size limit for parsing YAML, in bytes. Parsing a larger file would freeze the web UI. */
const MAX_YAML_BYTES = 4 * 2 ** 20;
/** The size limit for inspecting JSON, in bytes. A larger file cannot be uploaded anyway. */
const MAX_JSON_BYTES = 32 * 2 ** 20;

/** The part of a File that the preview uses. */
type PreviewFile = Pick<File, 'name' | 'size' | 'text' | 'arrayBuffer'>;

/** Lists the graphs and Simulations in a file. The file is untrusted, and may be invalid or malicious. */
export async function readContents(file: PreviewFile): Promise<Contents> {
  const nothing = { graphs: [], simulations: [] };
  if (!mayHaveResources(file.name)) return namedAfter(file.name);
  if (/\.gz$/i.test(file.name))
    return {
      ...nothing,
      problem: `${shortenName(file.name, 80)} is compressed, so it has no preview. The server will still validate the file.`,
    };
  const isJson = /\.json$/i.test(file.name) && file.size <= MAX_JSON_BYTES;
  if (isJson && !(await file.text()).includes('apiVersion')) return namedAfter(file.name);
  if (file.size > MAX_YAML_BYTES) {
    return {
      ...nothing,
      problem: `${shortenName(file.name, 80)} is too large for a preview. The server will still validate the file.`,
    };
  }
  try {
    return contentsOfYaml(
      file.name,
      decodeText(file.name, new Uint8Array(await file.arrayBuffer())),
    );
  } catch (error) {
    return { ...nothing, problem: (error as Error).message };
  }
}

function mayHaveResources(file: string): boolean {
  return /\.(yaml|yml|json)(\.gz)?$/i.test(file);
}

/** Returns whether parsing options apply to a file. They apply to plain graph files, but not to resources. */
export function takesReading(file: string, { isPlainYaml = false }: Contents): boolean {
  return isPlainYaml || !/\.ya?ml$/i.test(file);
}

/** Returns the contents of a plain graph file: a single graph, named after the file. */
function namedAfter(file: string): Contents {
  try {
    return { graphs: [nameFromGraphFile(file)], simulations: [] };
  } catch (error) {
    return { graphs: [], simulations: [], problem: (error as Error).message };
  }
}

function contentsOfYaml(file: string, text: string): Contents {
  const graphs: string[] = [];
  const simulations: FoundSimulation[] = [];
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(text, {
    lineCounter,
    prettyErrors: false,
    uniqueKeys: false,
  });
  for (const document of Array.isArray(documents) ? documents : []) {
    const [error] = document.errors;
    if (error !== undefined) {
      const { line } = lineCounter.linePos(error.pos[0]);
      return { graphs, simulations, problem: `line ${line}: invalid YAML: ${error.message}` };
    }
    if (!isCollection(document.contents)) continue;
    // This can only be a plain graph, such as nodes that list their peers.
    if (documents.length === 1 && !document.has('apiVersion') && !document.has('kind'))
      return { ...namedAfter(file), isPlainYaml: true };
    if (document.get('apiVersion') !== 'gossip.io/v1') continue;
    const name = asString(document.getIn(['metadata', 'name']));
    if (document.get('kind') === 'Graph') graphs.push(name);
    if (document.get('kind') === 'Simulation') {
      const graph = asString(document.getIn(['spec', 'graphSelector', 'matchLabels', 'name']));
      simulations.push({ name, graph });
    }
  }
  return { graphs, simulations };
}

function asString(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
