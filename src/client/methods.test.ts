import { test } from 'uvu';
import { testCluster } from '../node/cluster.fixture.ts';
import { connect } from './index.ts';
import { CASES } from './methods.conformance.ts';

const MEMBER = { join: ['127.0.0.1:1'], neighbors: undefined };

const ENTRANCES = {
  'an embedded node': ({ embed }) => embed('a', { join: ['a'] }),
  'a client': async ({ serve }) => connect(`127.0.0.1:${(await serve('a', MEMBER)).port}`),
  async 'a client of a fetch handler'({ embed }) {
    const node = await embed('a', { join: ['a'], token: 'secret' });
    const fetch = (url, init) => node.fetch(new Request(url, init));
    return connect('http://localhost', { token: 'secret', fetch });
  },
};

for (const [entrance, open] of Object.entries(ENTRANCES)) {
  for (const [title, run] of Object.entries(CASES))
    testCluster(`${entrance} ${title}`, async (cluster) => run(await open(cluster)));
}

test.run();
