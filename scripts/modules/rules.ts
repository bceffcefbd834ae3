import type { IForbiddenRuleType } from 'dependency-cruiser';

/** Modules that every module may import. They import only what the table allows. */
export const GROUND = 'errors metrics program random schema statistics';

/** Each folder of src/ is a module. The table lists the modules that it may import besides GROUND: only ones above it. */
export const MODULES: Readonly<Record<string, string>> = {
  errors: '',
  metrics: '',
  schema: '',
  program: 'errors',
  random: '',
  statistics: 'errors',
  gen: '',
  tls: '',
  tracing: '',

  // Graphs, and nodes that gossip on them. `gossip strategies check` draws partners as hosts do.
  graph: 'gen',
  protocols: '',
  host: 'gen graph protocols',
  messages: 'gen graph host',
  strategies: 'host protocols',
  behavior: 'host protocols strategies',
  transport: 'gen tls',

  // Plans, and where results are stored.
  storage: '',
  pictures: 'graph storage',
  plan: 'graph host pictures protocols storage strategies',
  estimate: 'graph host pictures plan strategies',

  // Hosts behind a port. They and the runner share only the generated protocol.
  server: 'gen tls transport',
  'host-client': 'gen tls transport',
  'host-server': 'behavior gen graph host messages server tls transport',

  // The runner plays a plan. It estimates the duration from a few trial rounds.
  runner:
    'behavior estimate gen graph host host-client messages pictures plan storage strategies transport',
  published: 'gen graph host host-client pictures runner server storage strategies transport',

  // The package that other programs import.
  library: 'graph host plan protocols runner storage strategies',
  deprecated: 'graph strategies',

  // Readers of results. `gossip verify` plays runs again.
  results: 'graph plan runner storage strategies',
  compare: 'gen host plan runner storage strategies',
  report: 'compare graph pictures results storage strategies',
  replay: 'gen host messages',

  // The operator starts the runner as a container, and imports only the name of a cluster's domain.
  kubernetes: '',
  operator: 'estimate graph kubernetes plan protocols runner server strategies tls tracing',
  submit: 'graph kubernetes operator plan results runner storage',

  // Interfaces for people.
  web: 'compare gen graph host library messages pictures protocols replay storage',
  'page-server':
    'compare estimate gen graph host host-client messages pictures plan protocols replay report results runner server storage strategies tls transport',
  cli: 'behavior compare estimate gen graph host host-client host-server kubernetes operator page-server pictures plan protocols published replay report results runner server storage strategies submit tls tracing transport web',
};

/** The files that other modules may import, as regular expressions for paths in src/ without `.ts`. */
const ENTRY_POINTS = [
  '.+/index',
  'gen/(kernel|.+_pb)',

  // These load less than the module's index, so that commands and pods start faster.
  'behavior/open-code',
  'graph/content-hash',
  'graph/formats/(graph-file|read-chunks)',
  'host-client/inspector',
  'pictures/limits',
  'program/thread-work',
  'report/measured',
  'results/parquet',
  'strategies/parameters',
  'tls/make-certificates',
  'transport/(address|listening|token)',
  // This one is slow to load, so it is loaded at the first scrape.
  'metrics/registry',

  // For the library and the page, which cannot load Node modules; and the parts that play exported runs.
  'compare/(behavior-texts|compared-reach|message|texts/(names|numbers))',
  'graph/communities/from-attributes',
  'graph/formats/(listed-graph|name)',
  'graph/measures/(betweenness/betweenness|community-probability|eigenvector|hub-score|louvain|round)',
  'library/(protocols|simulate-with|strategies)',
  'pictures/(colors|film|layout|xml)',
  'plan/(at|behavior/(counted|describe-fields|until-of)|manifest-of|plan-resources|read-file|simulation)',
  'program/(cache|kernel|next-turn|sha256|version)',
  'protocols/(name|protocol|shape)',
  'runner/(node-measures|setup-by|players/play-run|record/(describe-runs|record-of))',
  'storage/(layout|run-record|runs-csv)',
  'strategies/(algorithms|builtin/.+|learner|name|shape|strategy)',
  'web/offline/(exported|play|unpack)',
];

/** The engine in a browser. These files import only each other: no Node modules and no I/O. */
const PURE = [
  '(errors|gen|host|library|messages|random|replay|schema|statistics)/.+',
  'behavior/(index|load)',
  'protocols/(?!files/).+',
  'graph/([^/]+|generators/.+)',
  'graph/communities/(attributes|from-attributes|names|numbered)',
  'graph/formats/(?!graph-file|read-chunks).+',
  'graph/measures/(betweenness/(betweenness(-chunk|-sum)?|(fast-)?brandes)|community-probability|eigenvector|hub-score|lanczos|louvain)',
  'graph/measures/(as-graphology|pivots|round|scores|triangles|tridiagonal)',
  'pictures/(forceatlas2\\.d|layout|limits)',
  'plan/(at|block-size|deployment|draw-seed|manifest-of|notices|overrides|part|plan|plan-resources|read-file)',
  'plan/(simulation|simulation-id|used-parameters|behavior/.+|graphs/.+|yaml/.+)',
  'program/(cache|kernel|next-turn|sha256|version)',
  'runner/(learning-of|node-measures|setup-by|view|weights|players/(curve|further-numbers|pause|play-run|tally)|record/(describe-runs|record-of))',
  'storage/(layout|python-json|run-record|runs-csv)',
  'strategies/(algorithms|builtin/.+|learner|mix|name|parameters|shape|strategy)',
];

/** The figures of reports, which a browser draws too. */
const CHARTS = ['report/(charts/.+|figures|spread)'];

/** Files for tests only. */
const TESTS = ['.+\\.(test|fixture|conformance)', '.+/testing/.+'];

const code = (paths: readonly string[]) => paths.map((path) => `^src/${path}\\.tsx?$`);
const modules = (names: string) => `^src/(${names.trim().split(/ +/).join('|')})/`;
const production = { path: '^src/', pathNot: code(TESTS) };

/** The rules in the format of dependency-cruiser. Tests only need to avoid circular imports and files outside src/. */
export const RULES: readonly IForbiddenRuleType[] = [
  ...Object.entries(MODULES).map(([module, others]) => ({
    name: `${module} may not import`,
    from: { ...production, path: modules(module) },
    to: {
      path: '^src/',
      pathNot: [modules(`${module} ${others} ${GROUND.split(' ').includes(module) ? '' : GROUND}`)],
    },
  })),
  {
    name: 'every module is in the table',
    from: {
      ...production,
      pathNot: [...production.pathNot, modules(Object.keys(MODULES).join(' '))],
    },
    to: {},
  },
  {
    name: 'modules are imported through their entry points',
    // Deprecated names come from their files, so that no index has to keep them.
    from: { path: '^src/([^/]+)/', pathNot: [...production.pathNot, modules('deprecated')] },
    to: {
      path: '^src/',
      pathNot: ['^src/$1/', ...code(ENTRY_POINTS)],
      dynamic: false,
    },
  },
  {
    name: 'no circular imports',
    from: { path: '^src/' },
    to: { circular: true },
  },
  {
    name: 'no Node modules in a browser',
    from: { ...production, path: [...code([...PURE, ...CHARTS]), '^src/apps/page/web/'] },
    to: { dependencyTypes: ['core'] },
  },
  {
    name: 'the engine in a browser imports only itself',
    from: { ...production, path: code(PURE) },
    // Types leave nothing behind.
    to: { path: '^src/', pathNot: code(PURE), dependencyTypesNot: ['type-only'] },
  },
  {
    name: 'only tests import test files',
    from: production,
    to: { path: code(TESTS) },
  },
  {
    name: 'src/ imports no other folder',
    from: { path: '^src/' },
    to: { pathNot: ['^src/', '^package\\.json$'], dependencyTypes: ['local'] },
  },
];
