/** The help topics, which group the simulation flags. `gossip help TOPIC` prints the flags of one topic. */
import type { Command } from 'commander';
import { locateProgramFile } from '../../../../base/runtime/program-files.ts';
import { createHelp, formatList } from './documented-command.ts';

/**
 * The heading of each topic. A topic must not have the same name as a command, because `gossip help` accepts both topic
 * names and command names.
 */
export const TOPICS = {
  graphs: 'Graphs:',
  files: 'Reading graph files (default: detected from their content):',
  algorithms: 'Strategies (whom a node picks):',
  messages: 'Protocols (what nodes send):',
  values: 'Start values:',
  faults:
    'Faults (times are rounds, or durations such as 30s in a timed simulation, where you can repeat a flag to form a schedule):',
  network: 'Network of a timed simulation (units as in 50ms, 128KiB, 20Mbit):',
  workload: 'Workload of a timed simulation:',
  runs: 'Runs:',
  code: 'Custom code and computation:',
  output: 'Results:',
  deployment: 'Deployment:',
  kubernetes: 'With --on kubernetes:',
} as const;

/** The name of a topic. */
export type Topic = keyof typeof TOPICS;

/** The pages of the manual that explain each topic. */
const PAGES: Readonly<Record<Topic, readonly string[]>> = {
  graphs: ['docs/guides/graphs.md'],
  files: ['docs/reference/input-files.md'],
  algorithms: ['docs/guides/strategies.md'],
  messages: ['docs/reference/protocols.md'],
  values: ['docs/concepts/rounds.md'],
  faults: ['docs/concepts/faults.md'],
  network: ['docs/guides/networks.md'],
  workload: ['docs/concepts/time.md'],
  runs: ['docs/concepts/rounds.md'],
  code: ['docs/reference/plugin-api.md'],
  output: ['docs/reference/results.md'],
  deployment: ['docs/guides/node-service.md', 'docs/operate/hosts.md'],
  kubernetes: ['docs/operate/kubernetes/use.md'],
};

/** A section of help text that lists the names of the topics. */
export const TOPICS_SECTION = `Topics, for gossip help TOPIC:\n  ${Object.keys(TOPICS)
  .join(', ')
  .replace(/(.{1,76},) /, '$1\n  ')}, about, or any word, such as swim`;

/** Checks whether a word is the name of a topic. */
export function isTopic(word: string): word is Topic {
  return Object.hasOwn(TOPICS, word);
}

/** Formats the flags of a command that belong to a topic, and names its pages. */
export function formatTopic(command: Command, topic: Topic): string {
  const help = createHelp(command);
  const flags = command.options
    .filter((option) => option.helpGroupHeading === TOPICS[topic])
    .map((option) => [option.flags, help.optionDescription(option)] as const);
  const list = formatList(help, TOPICS[topic], flags).trimEnd();
  const pages = PAGES[topic].map((page) => locateProgramFile(page));
  return `${list}\n\nIn the manual:\n  ${pages.join('\n  ')}`;
}
