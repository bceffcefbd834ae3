import { basename, dirname, relative } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { shellPath } from '../../../base/text/index.ts';
import type { PromptStreams } from '../generate/parameters.ts';
import { writeOutputs } from '../output/write-outputs.ts';

/** The interactive prompts. An empty answer selects the default. */
const QUESTIONS = {
  graphs: 'Graphs: files and folders, separated by commas (default: generate a graph)',
  algorithms: 'Algorithms, separated by commas (run "gossip strategies" to list them)',
  exactness: 'Accuracy of speed-ups, such as 2 % (default: use 30 repetitions)',
};
type Answers = Readonly<Record<keyof typeof QUESTIONS, string>>;
const DEFAULT_ALGORITHMS = 'default, default_complex_memory, betweenness_weighted';

/**
 * Writes a new study file.
 *
 * @param streams the streams for prompting the user, or null to use all defaults
 * @throws GossipError `input` if another file has that name
 */
export async function initStudy(file: string, streams: PromptStreams | null): Promise<void> {
  const content = studyText(file, streams === null ? null : await ask(streams));
  await writeOutputs([{ path: file, content }]);
}

/** Returns the command line that runs a study. */
export function studyCommandLine(file: string): string {
  // A bare `init` would be parsed as the subcommand.
  return `gossip study ${shellPath(file === 'init' ? './init' : file)}`;
}

async function ask(streams: PromptStreams): Promise<Answers> {
  const terminal = createInterface(streams);
  const answers: Record<string, string> = {};
  try {
    for (const [name, question] of Object.entries(QUESTIONS)) {
      answers[name] = (await terminal.question(`${question}: `)).trim();
    }
  } finally {
    terminal.close();
  }
  return answers as Answers;
}

function studyText(file: string, answers: Answers | null): string {
  const paths = splitList(answers?.graphs ?? '').map((path) => relative(dirname(file), path));
  const graphs =
    paths.length > 0
      ? paths.map((path) => `  - ${quoted(path)}`)
      : [
          '  # To use your own graph instead, give its path (edge list, GEXF, GraphML …), relative to this file.',
          '  - generate: {family: holme-kim, nodeCount: 500, newEdges: 2, triangleProbability: 0.5}',
        ];
  const algorithms = splitList(answers?.algorithms || DEFAULT_ALGORITHMS);
  const exactness = answers?.exactness ?? '';
  return `# Run this study with ${studyCommandLine(basename(file))}. Run it again to continue after an interruption.
# A study has the same fields as a Simulation. Each value can be a list such as [a, b] or a range such as 1..3,
# even inside nested fields. The study runs every combination of the values.

graphs:
${graphs.join('\n')}

# How nodes choose partners (run "gossip strategies" for a list). Each algorithm is compared with the baseline.
algorithm: [${algorithms.map(quoted).join(', ')}]
baseline: ${quoted(algorithms.includes('default') ? 'default' : algorithms[0])}

# The order in which nodes initiate exchanges: ascending, shuffled, random, synchronous.
schedule: [ascending]

# What nodes tell each other, with how many partners per turn, and with which faults.
# protocol: [push, pull, push-pull]
# fanOut: 1..3
# faults: {loss: [0, 0.1, 0.3]}

# The random seed.
seed: 1

${
  exactness === ''
    ? `# To repeat until speed-ups are accurate to 2 %, use the next line instead of the field "repetitions":
# until: {ratioCI: 2 %, atLeast: 30, atMost: 2000}
repetitions: 30`
    : `# Repeat the runs until the speed-ups are known with this accuracy.
until: {ratioCI: ${quoted(exactness)}, atLeast: 30, atMost: 2000}`
}
`;
}

function splitList(list: string): string[] {
  return list
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Quotes a string for YAML, unless YAML would already read it as the same string. */
function quoted(text: string): string {
  const isPlain = /^[a-z./][\w./ -]*$/i.test(text) && !/^(true|false|null)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}
