import { formatTopic, isTopic } from './help/topics.ts';
import { type Commands, runProgram } from './program.ts';

/** The commands. Each is loaded only when it is used, so that hosts start fast. */
export const COMMANDS: Commands = {
  run: async () => (await import('./run.ts')).runCommand,
  compare: async () => (await import('./compare.ts')).compareCommand,
  study: async () => (await import('./study.ts')).studyCommand,
  fuzz: async () => (await import('./fuzz.ts')).fuzzCommand,
  plan: async () => (await import('./plan.ts')).planCommand,
  strategies: async () => (await import('./plugins.ts')).strategiesCommand,
  protocols: async () => (await import('./plugins.ts')).protocolsCommand,
  generate: async () => (await import('./generate.ts')).generateCommand,
  measure: async () => (await import('./measure.ts')).measureCommand,
  results: async () => (await import('./results.ts')).resultsCommand,
  verify: async () => (await import('./verify.ts')).verifyCommand,
  serve: async () => (await import('./serve.ts')).serveCommand,
  page: async () => (await import('./page.ts')).pageCommand,
  configure: async () => (await import('./configure.ts')).configureCommand,
  node: async () => (await import('./node.ts')).nodeCommand,
  host: async () => (await import('./node.ts')).hostCommand,
  runner: async () => (await import('./runner.ts')).runnerCommand,
  inspect: async () => (await import('./inspect.ts')).inspectCommand,
  certificates: async () => (await import('./certificates.ts')).certificatesCommand,
  operator: async () => (await import('./operator.ts')).operatorCommand,
  logs: async () => (await import('./logs.ts')).logsCommand,
};

/** The headings of `gossip --help` and the commands under each, in the order of `COMMANDS`. */
const GROUPS = {
  'Simulations:': ['run', 'compare', 'study', 'fuzz', 'plan', 'strategies', 'protocols'],
  'Graphs:': ['generate', 'measure'],
  'Results:': ['results', 'verify', 'serve', 'page'],
  'Node services and hosts:': ['configure', 'node', 'host', 'runner', 'inspect', 'certificates'],
  'Kubernetes:': ['operator', 'logs'],
};

/** Runs one command line, without the program's name, and returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  if (args[0] === 'help' && isTopic(args[1])) {
    const createRunCommand = await COMMANDS.run();
    console.log(
      formatTopic(
        createRunCommand(() => {}),
        args[1],
      ),
    );
    return 0;
  }
  return runProgram(COMMANDS, args, GROUPS);
}
