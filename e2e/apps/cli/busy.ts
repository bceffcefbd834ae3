/** A busy state of each command, in which it is told to stop. */
import { dirname, join } from 'node:path';
import { KARATE } from '../../../src/apps/cli/command.fixture.ts';
import { FAMILIES } from '../../../src/graph/generators/index.ts';

/** Inputs for busy commands. */
export interface BusyPlace {
  /**
   * Folder with strategies/ (`loads` and `weighs` print "stuck" and never return, one when it is loaded, the other when
   * it is called), results/ with MANY_RUNS runs, weighed/ with a run of `weighs`, its archive weighed.tar.gz, protocols/
   * with the same `loads`, timed/ with the protocol `spins`, whose handler does the same, and the large graph ring.txt.
   */
  readonly folder: string;
  /** host:port of a server that accepts connections and never responds. Kubernetes and MinIO have this address too. */
  readonly server: string;
}

/** A command line, and the sign that it is busy: a call to the server, any output, or this text. */
interface Busy {
  readonly when: 'calls' | 'prints' | RegExp;
  readonly args: (place: BusyPlace) => string[];
  readonly environment?: Readonly<Record<string, string>>;
}

const calls = (...args: string[]): Busy => ({ when: 'calls', args: () => args });
const at = (when: Busy['when'], args: Busy['args']): Busy => ({ when, args });
const callsNode = (...args: string[]) => at('calls', ({ server }) => [...args, '--node', server]);
const STUDY = join(dirname(KARATE), 'studies', 'karate.yaml');
const FREE_PORTS = ['--port', '0', '--peer-port', '0'];

/** Prints more than fits into a pipe, because a long name makes long lines. */
export const MANY_RUNS = [
  'run',
  KARATE,
  '--name',
  'x'.repeat(180),
  '--seed',
  '1',
  '--format',
  'csv',
  '--repetitions',
  '1500',
  '--history',
  'none',
];

/** Busy states by command. A missing command fails the check. */
export const BUSY: Readonly<Record<string, readonly Busy[]>> = {
  run: [
    calls('run', KARATE, '--results', 's3://bucket'),
    calls('run', KARATE, '--on', 'kubernetes', '--results', 's3://bucket'),
    at(/stuck/, () => ['run', KARATE, '--algorithm', 'loads']),
    at(/stuck/, ({ folder }) => {
      return ['run', KARATE, '--algorithm', 'weighs', '--results', join(folder, 'new')];
    }),
    at('prints', ({ folder }) => [...MANY_RUNS, '--results', join(folder, 'results')]),
  ],
  best: [at(/stuck/, () => ['best', KARATE])],
  runner: [
    at('calls', ({ server, folder }) => {
      return ['runner', KARATE, '--hosts', server, '--results', join(folder, 'new')];
    }),
  ],
  study: [calls('study', STUDY, '--results', 's3://bucket')],
  // This command finishes immediately.
  'study init': [],
  fuzz: ['1', '2'].map((jobs) =>
    at(/stuck/, ({ folder }) => {
      return ['fuzz', '--protocols', join(folder, 'timed'), '--protocol', 'spins', '--jobs', jobs];
    }),
  ),
  plan: [at(/stuck/, () => ['plan', KARATE, '--algorithm', 'weighs'])],
  'strategies list': [at(/stuck/, () => ['strategies'])],
  'strategies check': [
    at(/stuck/, ({ folder }) => ['strategies', 'check', join(folder, 'strategies', 'weighs.ts')]),
  ],
  'protocols list': [
    at(/stuck/, ({ folder }) => ['protocols', '--protocols', join(folder, 'protocols')]),
  ],
  'protocols check': [
    at(/stuck/, ({ folder }) => ['protocols', 'check', join(folder, 'protocols', 'loads.ts')]),
  ],
  generate: [at('prints', () => ['generate', 'complete', '--node-count', '3000'])],
  // All of them have the same code.
  ...Object.fromEntries(Object.keys(FAMILIES).map((family) => [`generate ${family}`, []])),
  measure: [at(/takes about/, ({ folder }) => ['measure', join(folder, 'ring.txt'), '--exact'])],
  cluster: [
    at(/stuck/, () => ['cluster', KARATE, '--algorithm', 'loads']),
    at(/stuck/, () => ['cluster', KARATE, '--algorithm', 'weighs', '--news', '1']),
    at(/curl/, () => ['cluster', KARATE, '--nodes-per-host', '34']),
  ],
  configure: [at(/stuck/, () => ['configure', KARATE, '--algorithm', 'loads'])],
  host: [at(/listening/, () => ['host', ...FREE_PORTS])],
  node: [
    at('calls', ({ server }) => ['node', '--variables', `http://${server}/`]),
    {
      when: /stuck/,
      args: () => ['node', ...FREE_PORTS],
      environment: {
        HOSTNAME: 'a',
        NEIGHBORS: 'b',
        ALGORITHM: 'weighs',
        REPETITIONS: '1',
        RANDOM_INITIALIZATION: 'True',
      },
    },
  ],
  inspect: [
    at('calls', ({ server }) => ['inspect', server]),
    at('calls', ({ server }) => ['inspect', server, '--watch']),
  ],
  'kv put': [callsNode('kv', 'put', 'k', 'v')],
  'kv get': [callsNode('kv', 'get', 'k')],
  'kv delete': [callsNode('kv', 'delete', 'k')],
  'kv list': [callsNode('kv', 'list')],
  'kv watch': [callsNode('kv', 'watch')],
  'kv export': [callsNode('kv', 'export')],
  'kv import': [callsNode('kv', 'import', 'backup.json')],
  members: [callsNode('members')],
  // This command finishes immediately.
  certificates: [],
  results: [
    calls('results', 's3://bucket'),
    at('prints', ({ folder }) => ['results', join(folder, 'results'), '--format', 'csv']),
  ],
  'results export': [calls('results', 'export', 's3://bucket')],
  'results import': [
    at('calls', ({ folder }) => {
      return ['results', 'import', join(folder, 'weighed.tar.gz'), '--results', 's3://bucket'];
    }),
  ],
  compare: [calls('compare', 's3://bucket')],
  verify: [
    calls('verify', 's3://bucket'),
    at(/stuck/, ({ folder }) => ['verify', join(folder, 'weighed')]),
  ],
  serve: [at(/Gossip is at/, () => ['serve', '--port', '0'])],
  'page export': [calls('page', 'export', 's3://bucket', '--output', 'never.html')],
  // This command finishes immediately.
  'page playground': [],
  logs: [calls('logs', 'villages'), calls('logs', 'villages', '--follow')],
  operator: [calls('operator', '--port', '0')],
};
