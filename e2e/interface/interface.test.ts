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
import { listTypes } from './types.ts';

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

const TYPES = `
  type Inner = { size: number; mode?: 'a' | 'b' };
  export type Measure = 'degree' | 'community';
  export interface Node { value: number; inner: readonly Inner[]; hear?(k: number): void }
  export const Schedule = { ASCENDING: 1 } as const;
  export declare function start(options: { name: string }): Promise<{ port: number }>;`;

/** Returns the lines of `TYPES` that are gone after a replacement in its code. */
function goneTypes(before: string, after: string): string[] {
  assert.match(TYPES, before);
  exportsWith(TYPES);
  const promised = listTypes(folder, []);
  exportsWith(TYPES.replace(before, after));
  const offered = listTypes(folder, promised);
  return promised.filter((line) => !offered.includes(line)).map((line) => line.split(' = ')[0]);
}

for (const [change, before, after, path] of [
  ['a member of a union', "'community'", "'community' | 'reach'", 'type Measure'],
  ['a member of a nested union', "'b'", "'b' | 'c'", 'type Node.inner<0>.mode?'],
  ['a member of an enum', 'ASCENDING: 1', 'ASCENDING: 1, PERIODIC: 2', 'Schedule'],
  ['a required field', 'value: number;', 'value: number; calls: number;', 'type Node'],
  ['a nested required field', 'size: number;', 'size: number; x: 1;', 'type Node.inner<0>'],
  ['a required option', 'name: string', 'name: string; x: 1', 'start(1 required).0'],
  ['a required argument', 'k: number', 'k: number, x: 1', 'type Node.hear?(1 required).result'],
  ['a required type argument', 'interface Node', 'interface Node<T>', 'type Node<>'],
  ['a removed optional field', "mode?: 'a' | 'b'", '', 'type Node.inner<0>.mode?'],
  ['another type of a field', 'port: number', 'port: string', 'start(1 required).result<0>.port'],
]) {
  test(`the list of types finds ${change}`, () => {
    assert.is(goneTypes(before, after)[0], `p/a ${path}`);
  });
}

for (const [change, before, after] of [
  ['an optional field', 'value: number;', 'value: number; calls?: number;'],
  ['an optional argument', 'k: number', 'k: number, after?: number'],
  ['an optional type argument', 'interface Node', 'interface Node<T = 1>'],
  ['a field of a result', 'port: number', 'port: number; offer(): void'],
  ['a new export of a listed type', 'type Inner', 'export type Inner'],
]) {
  test(`the list of types allows ${change}`, () => assert.equal(goneTypes(before, after), []));
}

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
