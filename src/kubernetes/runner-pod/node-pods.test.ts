import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { accepted, dependencies } from './assignment.fixture.ts';
import { executeAssignment } from './execute-assignment.ts';
import type { PodVariables } from './variables-page.ts';

timedTest('node pods listen for their neighbors on both address families', () =>
  inFolder({}, async (folder) => {
    const simulation = await accepted();
    const play = {
      on: 'hosts',
      graph: simulation.graphs.findIndex(({ name }) => name === 'ring'),
      hosts: 16,
      nodesPerHost: 1,
      job: 'j',
      service: 's',
      startDeadlineSeconds: 600,
      nodeServices: { isKept: false },
    } as const;
    const leaving = new AbortController();
    let served: PodVariables = [];
    function serveVariables(variables: PodVariables): void {
      served = variables;
      leaving.abort('served');
    }
    const given = dependencies(folder, { serveVariables, signal: leaving.signal });
    assert.is(await executeAssignment({ ...simulation, play }, given).catch(String), 'served');
    assert.equal(
      served.map(([{ PEER_HOST }]) => PEER_HOST),
      Array(16).fill('::'),
    );
  }),
);

test.run();
