/** Node services with a period, each in its own process, of which some are killed, frozen and restarted. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../src/base/needs.fixture.ts';
import { startNode } from '../../src/node/served-node.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { until } from '../../testing/until.ts';

/** News from a can reach z through any of the three nodes between them. */
const NEIGHBORS = {
  a: ['killed', 'frozen', 'healthy'],
  killed: ['a', 'z'],
  frozen: ['a', 'z'],
  healthy: ['a', 'z'],
  z: ['killed', 'frozen', 'healthy'],
};
const NAMES = Object.keys(NEIGHBORS);

for (const [wire, algorithm] of [
  ['TCP', 'untold'],
  ['HTTP', 'default_complex_memory'],
]) {
  needs(test, 'POSIX')(
    `${wire}: news passes a killed and a frozen node, which catch up`,
    async () => {
      const ports = await findFreePorts(2 * NAMES.length);
      const portOf = (name) => ports[NAMES.indexOf(name)];
      const peerPortOf = (name) => ports[NAMES.length + NAMES.indexOf(name)];
      const urlOf = (name) => `http://127.0.0.1:${portOf(name)}`;
      const addressOf = (name) => (wire === 'TCP' ? `127.0.0.1:${peerPortOf(name)}` : urlOf(name));
      const nodes = {};

      async function start(name) {
        nodes[name] = startNode(
          {
            HOSTNAME: name,
            NEIGHBORS: NEIGHBORS[name].map((other) => `${other}=${addressOf(other)}`).join(),
            ALGORITHM: algorithm,
            GOSSIP_PERIOD: '50ms',
            STATE_FILE: 'none',
            PEER_TOKEN: 'for-peers',
            NODE_VALUE: `${10 + NAMES.indexOf(name)}`,
            GRPC_PORT: `${portOf(name)}`,
            PEER_PORT: `${peerPortOf(name)}`,
            PEER_HOST: '127.0.0.1',
          },
          '--host',
          '127.0.0.1',
        );
        const { listening, ended } = nodes[name];
        await Promise.race([listening, ended.then(({ said }) => assert.unreachable(said))]);
      }

      async function call(name, method, message = {}) {
        const headers = { 'content-type': 'application/json' };
        const init = { method: 'POST', headers, body: JSON.stringify(message) };
        return (await fetch(`${urlOf(name)}/gossip.v1.${method}`, init)).json();
      }

      const inspect = async (name) => (await call(name, 'NodeService/InspectNode')).node;
      const hold = (names, value) =>
        until(`${names} hold ${value}`, async () =>
          (await Promise.all(names.map(inspect))).every((state) => state.value === value),
        );
      const missFromA = (names) =>
        until(`a misses "${names}"`, async () => {
          const silent = (await inspect('a')).neighbors.filter(({ problem }) => problem);
          return `${silent.map(({ name }) => name)}` === `${names}`;
        });

      try {
        // Node a starts last, so that it finds its neighbors up.
        await Promise.all(NAMES.slice(1).map(start));
        await start('a');
        await hold(NAMES, 10);

        nodes.killed.child.kill('SIGKILL');
        nodes.frozen.child.kill('SIGSTOP');
        await nodes.killed.ended;
        await missFromA(['killed', 'frozen']);
        assert.equal(await call('a', 'NewsService/OfferValue', { value: -1 }), { value: -1 });
        await hold(['healthy', 'z'], -1);

        await start('killed');
        nodes.frozen.child.kill('SIGCONT');
        await hold(NAMES, -1);
        await missFromA([]);
        // It was frozen for at least the 5 s after which a gave up on it.
        assert.ok((await inspect('frozen')).clock.missedTurns > 50);

        nodes.frozen.child.kill('SIGSTOP');
        nodes.a.child.kill();
        const { code, said } = await nodes.a.ended;
        assert.is(code, 143);
        const lines = said
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line));
        for (const partner of ['killed', 'frozen']) {
          assert.equal(
            lines.filter((line) => line.partner === partner).map(({ message }) => message),
            ['a neighbor does not answer', 'a neighbor answers again'],
          );
        }
      } finally {
        for (const { child } of Object.values(nodes)) child.kill('SIGKILL');
      }
    },
  );
}

test.run();
