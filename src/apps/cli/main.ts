import { protectFiles } from './output/protection.ts';
import { formatTopic, isTopic } from './program/help/topics.ts';
import { type Commands, runProgram } from './program/program.ts';

/** The commands. Each is loaded only when it is used, so that hosts start fast. */
export const COMMANDS: Commands = {
  run: async () => (await import('./run/command.ts')).runCommand,
  best: async () => (await import('./best/command.ts')).bestCommand,
  compare: async () => (await import('./compare/command.ts')).compareCommand,
  study: async () => (await import('./study/command.ts')).studyCommand,
  fuzz: async () => (await import('./fuzz/command.ts')).fuzzCommand,
  plan: async () => (await import('./plan/command.ts')).planCommand,
  strategies: async () => (await import('./plugins/command.ts')).strategiesCommand,
  protocols: async () => (await import('./plugins/command.ts')).protocolsCommand,
  generate: async () => (await import('./generate/command.ts')).generateCommand,
  measure: async () => (await import('./measure/command.ts')).measureCommand,
  results: async () => (await import('./results/command.ts')).resultsCommand,
  verify: async () => (await import('./verify/command.ts')).verifyCommand,
  serve: async () => (await import('./serve/command.ts')).serveCommand,
  page: async () => (await import('./page/command.ts')).pageCommand,
  cluster: async () => (await import('./cluster/command.ts')).clusterCommand,
  kv: async () => (await import('./kv/command.ts')).kvCommand,
  members: async () => (await import('./kv/members.ts')).membersCommand,
  configure: async () => (await import('./configure/command.ts')).configureCommand,
  node: async () => (await import('./node/command.ts')).loadNodeCommand(),
  host: async () => (await import('./node/command.ts')).hostCommand,
  runner: async () => (await import('./runner-command/command.ts')).runnerCommand,
  inspect: async () => (await import('./inspect/command.ts')).inspectCommand,
  certificates: async () => (await import('./certificates/command.ts')).certificatesCommand,
  operator: async () => (await import('./operator/command.ts')).operatorCommand,
  logs: async () => (await import('./logs/command.ts')).logsCommand,
};

/** The headings of `gossip --help` and the commands under each, in the order of `COMMANDS`. */
const GROUPS = {
  'Simulations:': ['run', 'best', 'compare', 'study', 'fuzz', 'plan', 'strategies', 'protocols'],
  'Graphs and results:': ['generate', 'measure', 'results', 'verify', 'serve', 'page'],
  'Node services, hosts and Kubernetes:': [
    'cluster',
    'kv',
    'members',
    'configure',
    'node',
    'host',
    'runner',
    'inspect',
    'certificates',
    'operator',
    'logs',
  ],
};

/** Runs one command line, without the program's name, and returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  const [first, word] = args;
  const isHelp = first === 'help' && word !== undefined && !Object.hasOwn(COMMANDS, word);
  const help = isHelp ? await formatHelp(word) : null;
  if (help === null) return runProgram(COMMANDS, args, GROUPS, protectFiles);
  console.log(help);
  return 0;
}

/** Returns the help for a word that is not a command, or null if there is none. */
async function formatHelp(word: string): Promise<string | null> {
  const { formatAbout, formatPages } = await import('./program/help/manual.ts');
  if (word === 'about') return formatAbout();
  if (word === 'node-service') {
    const { formatNodeHelp } = await import('./node/help.ts');
    const createNodeCommand = await COMMANDS.node();
    return `${formatNodeHelp(createNodeCommand(() => {}))}\n\n${formatPages(word)}`;
  }
  if (!isTopic(word)) return formatPages(word);
  const createRunCommand = await COMMANDS.run();
  const runCommand = createRunCommand(() => {});
  return formatTopic(runCommand, word);
}
