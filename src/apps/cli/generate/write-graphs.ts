import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { inputError } from '../../../base/errors/index.ts';
import { isGraphFile } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { WRITERS } from '../../../graph/writers/index.ts';
import { isYaml } from '../../../simulation/plan/index.ts';
import { writeTexts } from '../terminal/write-texts.ts';

/** Where and how to write graphs. */
export interface Destination {
  /** A file if it ends in the extension of a format, or else a folder. Default: standard output. */
  readonly output: string | undefined;
  /** A key of WRITERS. Default: from the extension of the file, or else YAML. */
  readonly format: string | undefined;
  /** Only YAML supports the following two. */
  readonly series?: string;
  readonly values?: boolean;
}

/** The only format that stores everything about a graph, and several graphs in one file. */
const WHOLE = 'yaml';

/**
 * Writes graphs one after the other, each as soon as it is generated.
 *
 * @param several whether there is more than one graph
 * @throws GossipError `input` before the first graph is generated, if the output does not support the graphs
 */
export async function writeGraphs(
  graphs: Iterable<GraphSource>,
  several: boolean,
  { output, format, ...more }: Destination,
): Promise<void> {
  const ending = /\.([a-z]+)(\.gz)?$/.exec(output ?? '');
  const named = ending !== null && Object.hasOwn(WRITERS, ending[1]) ? ending[1] : null;
  if (output !== undefined && named === null && (isYaml(output) || isGraphFile(output))) {
    const endings = Object.keys(WRITERS).map((key) => `.${key}`);
    throw inputError(
      `--output ${output}: it must be a folder, or end in one of ${endings.join(', ')}`,
    );
  }
  const chosen = format ?? named ?? WHOLE;
  if (named !== null && named !== chosen)
    throw inputError(`--format ${chosen} contradicts --output, which ends in .${named}`);
  const lost = (['values', 'series'] as const).find((flag) => more[flag]);
  if (lost !== undefined && chosen !== WHOLE)
    throw inputError(`--${lost} is not supported by ${chosen} files: use --format yaml`);
  const isFolder = output !== undefined && named === null;
  if (several && !isFolder && chosen !== WHOLE)
    throw inputError(`a ${chosen} file holds only one graph: name a folder with --output`);
  if (!isFolder) {
    const write = WRITERS[chosen];
    const texts = function* () {
      for (const graph of graphs) yield* write(graph);
    };
    return writeTexts(output, Readable.from(texts()));
  }
  await mkdir(output, { recursive: true });
  for (const graph of graphs)
    await writeTexts(
      join(output, `${graph.name}.${chosen}`),
      Readable.from(WRITERS[chosen](graph)),
    );
}
