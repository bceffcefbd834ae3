import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createChoiceOption } from '../../src/apps/cli/flags/flags.ts';
import { Health } from '../../src/base/gen/grpc/health/v1/health_pb.ts';
import { nodeHandler } from '../../src/cluster/http/connect/index.ts';
import { createGate, type Site, serveOnePort } from '../../src/cluster/http/index.ts';
import { listCommand } from './commands.ts';
import { listExports } from './exports.ts';
import { compareWithList, updateList } from './list.ts';
import { listServer } from './routes.ts';

let folder: string;
let list: string;

test.before.each(() => {
  folder = mkdtempSync(join(tmpdir(), 'gossip-interface-'));
  list = join(folder, 'public.txt');
  git('init');
  commit();
});
test.after.each(() => rmSync(folder, { recursive: true }));

function git(...args: readonly string[]): void {
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'];
  // In a git hook, variables such as GIT_DIR name the project's own repository.
  const env = { PATH: process.env.PATH };
  execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], {
    cwd: folder,
    env,
    stdio: 'pipe',
  });
}

function commit(): void {
  git('add', '.');
  git('commit', '--allow-empty', '--message', 'change');
}

/** Lists the first entries, and returns those that the comparison with the second ones reports as gone. */
function gone(before: readonly string[], after: readonly string[]): string[] {
  updateList(before, list);
  assert.equal(compareWithList(before, list), []);
  const [heading, ...entries] = compareWithList(after, list)[0].split('\n  ');
  assert.match(heading, 'must be brought back');
  return entries;
}

function exportsWith(code: string, target: unknown = './index.ts'): string[] {
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ name: 'p', exports: { './a': target } }),
  );
  writeFileSync(join(folder, 'index.ts'), code);
  writeFileSync(join(folder, 'types.ts'), 'export interface Shape {}');
  return listExports(folder);
}

async function routesWith(routes: Site['routes']): Promise<string[]> {
  const pages = { isServing: () => true, metrics: async () => '' };
  const handler = createGate({ judge: () => 'unauthenticated' }, nodeHandler({ routes, pages }));
  const server = await serveOnePort(async () => handler, { host: '127.0.0.1', port: 0 }, '--port');
  return listServer('s', server.port, ['/healthz', '/none'], Health.methods).finally(() =>
    server.close(0),
  );
}

test('names a removed flag, short flag, hidden flag, choice, alias and argument', () => {
  const before = new Command('run')
    .alias('r')
    .argument('<file>')
    .option('-s, --seed <n>')
    .option('--quiet')
    .addOption(new Option('--old').hideHelp())
    .addOption(createChoiceOption('--format <format>', '', ['csv', 'json']));
  const after = new Command('run')
    .option('--seed <seed>')
    .addOption(createChoiceOption('--format <format>', '', ['json']));
  assert.equal(gone(listCommand(before), listCommand(after)), [
    'argument run #1',
    'command r',
    'flag run --format csv',
    'flag run --old',
    'flag run --quiet',
    'flag run -s <value>',
  ]);
});

test('names a removed value and a removed type', () => {
  const before = exportsWith("export * from './types.ts'; export const a = 1, b = 2;", {
    node: './index.ts',
  });
  const after = exportsWith('export const a = 1;');
  assert.equal(gone(before, after), ['export p/a b', 'export p/a type Shape']);
});

test('names an export that only browsers lose', () => {
  const code = "export * from './types.ts'; export const a = 1;";
  const after = exportsWith(code, { node: { import: './index.ts' }, default: './types.ts' });
  assert.equal(gone(exportsWith(code), after), ['export p/a a (browser)']);
});

test('names a procedure that lost its handler, and a path that is not served', async () => {
  const before = await routesWith((router) => router.service(Health, { check: () => ({}) }));
  assert.equal(before, ['route s GET /healthz', 'route s unary /grpc.health.v1.Health/Check']);
  const after = await routesWith((router) => router.service(Health, {}));
  assert.equal(gone([...before, 'route s GET /none'], after), [
    'route s GET /none',
    'route s unary /grpc.health.v1.Health/Check',
  ]);
});

test('a new entry fails until an update, which only adds', () => {
  updateList(['b'], list);
  assert.match(compareWithList(['a', 'b'], list).join(), /^New .*--update:\n {2}a$/);
  updateList(['a'], list);
  assert.is(readFileSync(list, 'utf8'), 'a\nb\n');
});

test('deleting a line does not help, even commits later', () => {
  for (const text of ['a\nb\n', 'a\n', 'a\nc\n']) {
    writeFileSync(list, text);
    commit();
  }
  assert.match(compareWithList(['a', 'c'], list).join('\n'), /^Gone .*\n {2}b\nDeleted .*\n {2}b$/);
  updateList(['a', 'c'], list);
  assert.is(readFileSync(list, 'utf8'), 'a\nb\nc\n');
});

test.run();
