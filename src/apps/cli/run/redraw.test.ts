import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, graphYaml, inFolder, simulationYaml } from '../command.fixture.ts';

const resources = (...spec: string[]) =>
  `${graphYaml('path', ['0 1', '1 2', '2 3', '3'])}---\n${simulationYaml('sim', 'repetitions: 5', ...spec)}`;

async function run(folder: string, ...flags: string[]) {
  const results = join(folder, 'results');
  const { code, stderr } = await gossip(
    'run',
    join(folder, 'sim.yaml'),
    '--results',
    results,
    ...flags,
  );
  assert.is(code, 0, stderr);
  return readdirSync(results).map((name) => join(results, name));
}

const redrawOf = (stored: string) =>
  JSON.parse(readFileSync(join(stored, 'manifest.json'), 'utf8')).spec.redraw;

for (const [spec, redraw] of [
  [[], 'run'],
  [['start: source'], 'run'],
  [['redraw: graph'], 'graph'],
  [['start: source', 'source: 1'], 'graph'],
]) {
  test(`a Simulation with [${spec}] records redraw: ${redraw}`, () =>
    inFolder({ 'sim.yaml': resources('seed: 1', ...spec) }, async (folder) => {
      assert.equal((await run(folder)).map(redrawOf), [redraw]);
    }));
}

test('--resume continues a Simulation that began with one draw for all runs', () =>
  inFolder({ 'sim.yaml': resources('redraw: graph') }, async (folder) => {
    const [stored] = await run(folder, '--seed', '3');
    const whole = filesBelow(stored)['runs.csv'];
    rmSync(join(stored, 'runs.csv'));
    writeFileSync(join(folder, 'sim.yaml'), resources());
    assert.equal(await run(folder, '--resume'), [stored]);
    assert.is(filesBelow(stored)['runs.csv'], whole);
  }));

test.run();
