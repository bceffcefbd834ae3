import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { checkModules } from './check.ts';

const ROOT = join(import.meta.dirname, '../..');

type Files = Readonly<Record<string, string>>;

/** A small project that follows all rules. */
const PROJECT: Files = {
  'src/base/errors/index.ts': "export { inputError } from './errors.ts';",
  'src/base/errors/errors.ts': 'export const inputError = Error;',
  'src/graph/index.ts': "export type { Graph } from './graph.ts';",
  'src/graph/graph.ts': "import '../base/errors/index.ts';\nexport type Graph = 1;",
  'src/graph/measures/index.ts': "import 'node:fs';",
  'src/simulator/engine/index.ts': "export type { Graph as Host } from '../../graph/index.ts';",
  'src/simulator/engine/host.fixture.ts': "import '../../graph/graph.ts';",
  'src/simulator/engine/host.test.ts': "import 'node:fs';\nimport './host.fixture.ts';",
  'src/simulator/index.ts': '',
  'src/simulator/model/notation/to-flags.ts': "export const spellFlag = (name) => '--no-' + name;",
  'src/simulator/hints.ts':
    "// See --exact.\nexport const hints = (n) => [--n, 'a -- b', 'run gossip measure --exact', '--expose-gc'];",
  'src/apps/cli/run.ts': "export const flag = '--start';",
  'bench/bench.ts': "import '../src/simulator/engine/index.ts';",
};

/** For each rule, files that break it, and the expected message. */
const BREACHES: readonly (readonly [rule: string, files: Files, message: string])[] = [
  [
    'graph may not import',
    { 'src/graph/up.ts': "import type { Host } from '../simulator/engine/index.ts';" },
    'src/graph/up.ts → src/simulator/engine/index.ts',
  ],
  [
    'simulator/engine may not import',
    { 'src/simulator/engine/lazy.ts': "import('../index.ts');" },
    'src/simulator/engine/lazy.ts → src/simulator/index.ts',
  ],
  [
    'strategies may not import',
    { 'src/strategies/up.ts': "import '../simulator/model/notation/to-flags.ts';" },
    'src/strategies/up.ts → src/simulator/model/notation/to-flags.ts',
  ],
  [
    'member may not import',
    { 'src/member/up.ts': "import type { Node } from '../node/node.ts';", 'src/node/node.ts': '' },
    'src/member/up.ts → src/node/node.ts',
  ],
  [
    'a member is given its partner choice and its requests',
    { 'src/member/log.ts': "import '../server/http/log.ts';", 'src/server/http/log.ts': '' },
    'src/member/log.ts → src/server/http/log.ts',
  ],
  [
    'runner may not import',
    { 'src/runner/up.ts': "import '../hosts/host.ts';", 'src/hosts/host.ts': '' },
    'src/runner/up.ts → src/hosts/host.ts',
  ],
  [
    'compare/data may not import',
    {
      'src/analysis/compare/data/a.ts': "import '../questions/choice/b.ts';",
      'src/analysis/compare/questions/choice/b.ts': '',
    },
    'src/analysis/compare/data/a.ts → src/analysis/compare/questions/choice/b.ts',
  ],
  [
    'every file is in a layer',
    { 'src/utils/a.ts': "import './b.ts';", 'src/utils/b.ts': '' },
    'src/utils/a.ts → src/utils/b.ts',
  ],
  [
    'no circular imports',
    {
      'src/server/tls/a.ts': "import type { B } from './b.ts';",
      'src/server/tls/b.ts': "export type { C } from './c.ts';",
      'src/server/tls/c.ts': "import('./a.ts');",
    },
    'src/server/tls/a.ts → src/server/tls/b.ts → src/server/tls/c.ts → src/server/tls/a.ts',
  ],
  [
    'no Node modules in a browser',
    { 'src/apps/web-ui/replay/read.ts': "import { readFile } from 'node:fs/promises';" },
    'src/apps/web-ui/replay/read.ts → fs/promises',
  ],
  [
    'no Node modules in a browser',
    {
      'src/simulator/engine/read.ts': "import '../../graph/measures/index.ts';",
      'src/simulator/engine/type.ts': "import type {} from '../../graph/measures/index.ts';",
    },
    'src/simulator/engine/read.ts → src/graph/measures/index.ts → fs',
  ],
  [
    'a node service loads only its core',
    {
      'src/node/main.ts': "import './node.ts';\nimport type {} from '../graph/graph.ts';",
      'src/node/node.ts': "import('../graph/graph.ts');",
    },
    'src/node/node.ts → src/graph/graph.ts',
  ],
  [
    'built-in protocols import only gossip/protocols',
    { 'src/simulator/model/protocols/builtin/wide.ts': "import '../../../../graph/graph.ts';" },
    'src/simulator/model/protocols/builtin/wide.ts → src/graph/graph.ts',
  ],
  [
    'no knowledge of a built-in protocol',
    { 'src/analysis/imports.ts': "import '../simulator/model/protocols/builtin/wide.ts';" },
    'src/analysis/imports.ts → src/simulator/model/protocols/builtin/wide.ts',
  ],
  [
    'no knowledge of a built-in protocol',
    {
      'src/runner/named.ts':
        '// Unlike flood.\nexport const probes = (name) => /^swim/.test(name);',
    },
    'src/runner/named.ts names swim',
  ],
  [
    'no flags below apps, use setting()',
    { 'src/graph/hint.ts': "export const hint = 'add --max-rounds to gossip run';" },
    'src/graph/hint.ts names --max-rounds',
  ],
  [
    'no flags below apps, use setting()',
    { 'src/graph/built.ts': `export const hint = (name) => \`add --\${name}\`;` },
    'src/graph/built.ts names --…',
  ],
  [
    'no flags below apps, use setting()',
    {
      'src/analysis/note.ts':
        "import { spellFlag } from '../simulator/model/notation/to-flags.ts';",
    },
    'src/analysis/note.ts imports spellFlag',
  ],
  [
    'only tests import test files',
    { 'src/simulator/engine/tried.ts': "import './host.fixture.ts';" },
    'src/simulator/engine/tried.ts → src/simulator/engine/host.fixture.ts',
  ],
  [
    'src/ imports no other folder',
    { 'src/simulator/engine/slow.test.ts': "import '../../../bench/bench.ts';" },
    'src/simulator/engine/slow.test.ts → bench/bench.ts',
  ],
  [
    'at most 25 files in a folder',
    Object.fromEntries(
      Array.from({ length: 26 }, (_, index) => [`src/base/schema/${index}.ts`, '']),
    ),
    'src/base/schema has 26',
  ],
];

/** Writes a project into a temporary folder, and returns what a function finds there. */
async function inProject<T>(files: Files, find: (folder: string) => Promise<T> | T): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'modules-'));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(join(folder, dirname(path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    return await find(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('a project that follows all rules has no problems, and every file is checked', async () => {
  assert.equal(await inProject(PROJECT, checkModules), { seen: 12, problems: [] });
});

test('reports the import or folder that breaks each rule', async () => {
  const broken = Object.assign({}, PROJECT, ...BREACHES.map(([, files]) => files));
  const { problems } = await inProject(broken, checkModules);
  const expected = BREACHES.map(([rule, , message]) => `${rule}: ${message}`);
  assert.equal(problems.toSorted(), expected.toSorted());
});

test('reports circles of files and of folders in bench, also through types', async () => {
  const planted = {
    'bench/a.ts': "import './b.ts';",
    'bench/b.ts': "import type { A } from './a.ts';",
    'bench/soak.ts': "import './soak/runs.ts';\nimport './live/load.ts';",
    'bench/soak/runs.ts': "import '../needs/hosts.ts';",
    'bench/needs/hosts.ts': "import type { Graph } from '../workload.ts';",
    'bench/live/load.ts': '',
    'bench/workload.ts': '',
  };
  const { problems } = await inProject({ ...PROJECT, ...planted }, checkModules);
  assert.equal(problems.toSorted(), [
    'no circle of folders: bench/needs/hosts.ts → bench/workload.ts',
    'no circle of folders: bench/soak.ts → bench/soak/runs.ts',
    'no circle of folders: bench/soak/runs.ts → bench/needs/hosts.ts',
    'no circular imports: bench/a.ts → bench/b.ts → bench/a.ts',
  ]);
});

test('knip reports an unused file and an unused export', async () => {
  const files = {
    'package.json': '{"bin": "src/apps/cli/main.ts"}',
    'src/apps/cli/main.ts': "import '../../server/tls/used.ts';",
    'src/server/tls/used.ts': 'export const unused = 1;',
    'src/server/tls/alone.ts': '',
  };
  const { stdout, status } = await inProject(files, (folder) =>
    spawnSync(
      join(ROOT, 'node_modules/.bin/knip'),
      ['--directory', folder, '--config', join(ROOT, 'knip.jsonc'), '--reporter', 'compact'],
      { encoding: 'utf8' },
    ),
  );
  assert.match(stdout, /Unused files.*\n.*src\/server\/tls\/alone\.ts/);
  assert.match(stdout, /Unused exports.*\n.*src\/server\/tls\/used\.ts: unused/);
  assert.is(status, 1);
});

test.run();
